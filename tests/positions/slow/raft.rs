//! The answers about Raft's positions, compared with brute force and with random histories.

use crate::raft_brute::{self as brute, Log};
use crate::sample::is_whole;
use synod::base::{Chance, Draws};
use synod::position::raft::Position;
use synod::position::{Cell, Question};

fn position(logs: &[Log], down: &[usize]) -> Position {
    Position::new(logs.iter().map(|log| brute::terms(*log)).collect(), down.to_vec()).unwrap()
}

fn parse(text: &str) -> Position {
    text.parse().unwrap()
}

fn why(text: &str, question: Question) -> String {
    let (future, past) = (parse(text).future(), parse(text).past());
    future.finding(&question).or(past.finding(&question)).unwrap().reason.why.clone()
}

fn below(draws: &mut Draws, count: usize) -> usize {
    draws.between(0, count as u64 - 1) as usize
}

#[test]
#[ignore = "slow"]
fn the_published_counts_match() {
    for (nodes, terms, entries, count) in [(3, 5, 3, 5578), (5, 4, 2, 3558)] {
        assert_eq!(brute::reachable(nodes, terms, entries).len(), count);
        let all = brute::all_positions(nodes, terms, entries);
        assert_eq!(
            all.iter().filter(|it| position(it, &[]).past().summary.possible).count(),
            count
        );
    }
}

#[test]
#[ignore = "slow"]
fn the_past_of_all_small_positions_agrees_with_brute_force() {
    let long = [(3, 6, 3), (4, 5, 3), (5, 6, 2), (6, 5, 2)];
    let sizes = [(3, 5, 3), (4, 5, 2), (5, 4, 2), (6, 3, 2), (7, 5, 1)];
    for (nodes, terms, entries) in sizes.into_iter().chain(long.into_iter().filter(|_| is_whole()))
    {
        let reachable = brute::reachable(nodes, terms, entries);
        for logs in brute::all_positions(nodes, terms, entries) {
            let (position, expected) = (position(&logs, &[]), reachable.get(&logs));
            let past = position.past();
            if expected.is_none() && past.findings[0].reason.why.contains("overwritten") {
                // The overwritten entry makes a log longer than the brute force allows.
                assert!(position.run(&Question::Possible).is_ok(), "{logs:?}");
                continue;
            }
            assert_eq!(past.summary.possible, expected.is_some(), "{logs:?}");
            let committed = expected.map(|index| *index as usize);
            assert_eq!(past.summary.maybe_committed_up_to, committed, "{logs:?}");
            for finding in &past.findings[1..] {
                let Question::MaybeCommitted { index, term } = finding.question else { panic!() };
                let holders = position.logs().iter().filter(|it| it.get(index - 1) == Some(&term));
                let expected = holders.count() > nodes / 2 && Some(index) <= committed;
                assert_eq!(finding.answer, Some(expected), "{logs:?}: {}", finding.title);
            }
        }
    }
}

/// Logs that match, and whose terms rise. No election is checked.
fn random_tree(draws: &mut Draws, nodes: usize) -> Vec<Log> {
    let mut tree = vec![0];
    for term in 1..=draws.between(3, 7) as u32 {
        let mut log = tree[below(draws, tree.len())];
        for _ in 0..1 + usize::from(below(draws, 4) == 0) {
            if brute::length(log) < 4 {
                log = log * 10 + term;
                tree.push(log);
            }
        }
    }
    (0..nodes).map(|_| tree[below(draws, tree.len()).max(below(draws, tree.len()))]).collect()
}

/// Compares all answers about the future, both if the nodes in `down` may return and if they may not.
fn check_future(logs: &[Log], down: &[usize], appends: u32) {
    let future = position(logs, down).future();
    let (nodes, majority) = (0..logs.len(), logs.len() / 2 + 1);
    let up: Vec<usize> = nodes.filter(|node| !down.contains(node)).collect();
    let running: Vec<Log> = up.iter().map(|node| logs[*node]).collect();
    let winners = up.iter().copied().filter(|node| brute::wins(logs[*node], &running, majority));
    assert_eq!(future.summary.can_win, Vec::from_iter(winners), "{logs:?} {down:?}");

    let leaders = [logs, &running].map(|logs| brute::future_leaders(logs, majority, appends));
    let mut safe = 0;
    for fate in &future.summary.entries {
        let (index, term) = (fate.index, fate.term);
        let has = |log: &Log| brute::terms(*log).get(index - 1) == Some(&term);
        let lost = leaders.each_ref().map(|leaders| !leaders.iter().all(has));
        let kept = leaders.each_ref().map(|leaders| leaders.iter().any(has));
        let context = format!("{logs:?}, down {down:?}, entry {index} of term {term}");
        assert_eq!([fate.can_be_lost, fate.can_be_lost_while_down], lost, "{context}");
        assert_eq!([fate.can_be_committed, fate.can_be_committed_while_down], kept, "{context}");
        let answer = |question| future.finding(&question).and_then(|finding| finding.answer);
        assert_eq!(answer(Question::Lose { index, term }), Some(lost[0]), "{context}");
        assert_eq!(answer(Question::Commit { index, term }), Some(kept[0]), "{context}");
        safe += usize::from(!lost[0]);
    }
    assert_eq!(future.summary.safe_up_to, Some(safe), "{logs:?}");
}

#[test]
#[ignore = "slow"]
fn the_future_of_random_positions_agrees_with_brute_force() {
    let mut draws = Draws::new(Chance::from_seed(1));
    let (times, appends) = if is_whole() { (5, 2) } else { (1, 1) };
    for (nodes, count) in [(3, 200), (4, 200), (5, 100), (6, 20), (7, 6)] {
        for _ in 0..count * times {
            let logs = random_tree(&mut draws, nodes);
            let down: Vec<usize> = (0..nodes).filter(|_| below(&mut draws, 6) == 0).collect();
            check_future(&logs, &down, if nodes < 6 { appends } else { 1 });
        }
    }
}

#[test]
#[ignore = "slow"]
fn nodes_that_can_win_only_later_are_found() {
    for (logs, down) in [
        // One leader cuts a log back.
        (&[0, 124, 15, 3, 15][..], &[][..]),
        // Logs must first move to another branch.
        (&[13, 13, 13, 5, 2], &[]),
        // The leader that cuts must also append an entry first.
        (&[13, 13, 5, 2], &[]),
        (&[13, 13, 5, 2, 0], &[4]),
        // The node that is made electable cuts further.
        (&[0, 2, 14, 136, 137, 135, 135], &[]),
        (&[2, 14, 135, 136, 137], &[]),
        // The winners fork, but only into newer entries.
        (&[13, 13, 14, 2, 0], &[]),
    ] {
        check_future(logs, down, 1);
    }
}

/// Plays random terms with no limit on who appends or copies what. Returns the logs, and the commit index.
fn random_history(draws: &mut Draws, nodes: usize, terms: u32) -> (Vec<Vec<u32>>, usize) {
    let (mut logs, mut committed) = (vec![Vec::new(); nodes], 0);
    let copy_one_in = 2 + below(draws, 8);
    for term in 1..=terms {
        let rank = |node: usize| (logs[node].last().copied(), logs[node].len());
        let mut by_rank = Vec::from_iter(0..nodes);
        by_rank.sort_by_key(|node| rank(*node));
        by_rank
            .retain(|it| (0..nodes).filter(|voter| rank(*voter) <= rank(*it)).count() > nodes / 2);
        // Leaders with old logs make the rare positions.
        let leader = by_rank[below(draws, by_rank.len()).min(below(draws, by_rank.len()))];
        let appends = below(draws, 3).min(20 - logs[leader].len());
        logs[leader].extend(std::iter::repeat_n(term, appends));
        let log: Vec<u32> = logs[leader].clone();
        for follower in &mut logs {
            let sent = &log[..below(draws, log.len() + 1)];
            if below(draws, copy_one_in) == 0 && !follower.starts_with(sent) {
                *follower = sent.to_vec();
            }
        }
        let holders = |index: usize| logs.iter().filter(|it| it.starts_with(&log[..index])).count();
        let own = log.len() - appends + 1..=log.len();
        committed = own.filter(|index| holders(*index) > nodes / 2).fold(committed, usize::max);
    }
    (logs, committed)
}

#[test]
#[ignore = "slow"]
fn random_histories_are_possible_and_their_commits_are_safe() {
    let mut draws = Draws::new(Chance::from_seed(2));
    for round in 0..if is_whole() { 200_000 } else { 3_000 } {
        let terms = draws.between(4, 24) as u32;
        let (logs, committed) = random_history(&mut draws, 3 + round % 5, terms);
        let position = Position::new(logs, Vec::new()).unwrap();
        let maybe = position.past().summary.maybe_committed_up_to;
        assert!(Some(committed) <= maybe, "{position}");
        assert!(maybe <= position.future().summary.safe_up_to, "{position}");
    }
}

#[test]
fn some_positions_need_an_entry_that_is_overwritten() {
    for text in [
        "1 / 1 / 2 / 4 4 / 4 5 / 4 5",
        "1 / 1 / 2 / 3 / 5 5 / 5 6 / 5 6",
        // The node that had the entry must get its last log early, so that it can vote.
        "3 / 3 6 11 / 3 8 8 / 3 8 10 / 4 / 4",
        // That node must first get an entry that it does not keep either.
        "1 2 4 14 / 1 2 4 14 / 1 2 10 11 / 1 2 10 13 / 1 3 / 1 3",
    ] {
        assert!(why(text, Question::Possible).contains("overwritten"), "{text}");
        assert!(parse(text).run(&Question::Possible).is_ok(), "{text}");
    }
    // No unused term is left for that entry.
    assert!(!parse("1 / 1 / 2 / 3 / 4 4 / 4 5 / 4 5").past().summary.possible);
}

#[test]
fn each_kind_of_contradiction_has_its_own_reason() {
    for (text, words) in [
        ("1 2 1 / 1 / 1", "Node 0 has term 1 after term 2."),
        ("1 1 3 / 1 2 3 / 1", "both have entry 3 of term 3, but differ at entry 2."),
        ("1 2 / 2 / 1", "Term 2 starts at entry 1 for node 1, but at entry 2 for node 0."),
        ("2 / 4 / 3", "The leader of term 4 needed a vote from node 0 or 2. Both had newer logs."),
        ("1 1 / 1 2 / 1 3", "ended with entry 1 of term 1, and theirs with entry 2 of term 1 and"),
        ("3 6 / 3 / 2 / 3 3 / 5", "Node 0 had entry 1 of term 3 by then: it won term 6 with it"),
        ("4 6 / 2 / 2 / 4 4", "no node with that entry could win later and send it."),
        ("1 / 2 / 2 / 3 3 / 4 / 3 6 6 / 3 6 7", "too few terms are unused to supply both it and"),
    ] {
        let why = why(text, Question::Possible);
        assert!(why.contains(words), "{text}: {why}");
    }
}

#[test]
fn each_kind_of_answer_has_its_own_reason() {
    let figure_8e = "S1: 1 2 4 / S2: 1 2 4 / S3: 1 2 4 / S4: 1 / S5: 1 3";
    let forked = "1 3 / 1 3 / 1 4 / 2 down / - down";
    let lose = |index, term| Question::Lose { index, term };
    let commit = |index, term| Question::Commit { index, term };
    let committed = |index, term| Question::MaybeCommitted { index, term };
    for (text, question, words) in [
        (figure_8e, Question::Win { node: 4 }, "only 2. S1, S2 and S3 have a later last term."),
        ("1 / 1 1 / - down", Question::Win { node: 0 }, "and more entries. Node 2 is down."),
        (figure_8e, lose(1, 1), "Every node has it"),
        (figure_8e, lose(2, 2), "They also have entry 3 of term 4"),
        (figure_8e, lose(3, 4), "because its log is older"),
        (forked, lose(1, 1), "even if a leader cuts their logs back"),
        ("- / 1 2 4 / 1 5 / 3 / 1 5", lose(1, 1), "after node 1 leads and gives node 2 an older"),
        (forked, lose(2, 4), "Only if a node returns, such as node 3."),
        (figure_8e, commit(2, 3), "Only S5 has it, and no node can ever win with it."),
        (figure_8e, committed(2, 2), "term 4 may have copied its own entry 3 to a majority"),
        (figure_8e, committed(2, 3), "It is only on S5."),
        (forked, committed(1, 1), "not committed before term 2, whose leader lacked it"),
    ] {
        let why = why(text, question);
        assert!(why.contains(words), "{text}: {why}");
    }
}

#[test]
fn the_headline_is_the_least_expected_fact() {
    for (text, headline) in [
        ("1 2 4 / 1 2 / 1 2 / 1 / 1 3", "Entry 2 is on a majority, and can still be lost"),
        ("1 / - / - down", "All who can win have entry 1, but it can be lost"),
        ("1 / - / -", "No entry is safe yet"),
        ("1 1 / 1 / 1", "Entry 1 is safe, but entry 2 can be lost"),
        ("5 6 7 / 5 8 / 5 8", "The log is settled up to entry 2"),
        ("1 / 1 / -", "Every entry is safe"),
        ("1 / 1 down / - down", "No node can win"),
        ("- / - / -", "Any running node can win"),
        ("2 1 / - / -", "The terms in a log cannot fall"),
    ] {
        assert_eq!(parse(text).future().headline.unwrap().text, headline, "{text}");
    }
}

#[test]
#[ignore = "slow"]
fn the_marked_cells_of_a_contradiction_are_few_and_suffice() {
    for (nodes, terms, entries) in [(3, 5, 3), (4, 4, 2), (5, 4, 2)] {
        for logs in brute::all_positions(nodes, terms, entries) {
            let past = position(&logs, &[]).past();
            if past.summary.possible {
                continue;
            }
            let reason = &past.findings[0].reason;
            assert!((2..=nodes + 2).contains(&reason.cells.len()), "{logs:?}");
            let mut marked = vec![0; nodes];
            for cell in &reason.cells {
                let &Cell::Entry { node, index } = cell else { panic!("{cell:?}") };
                assert!((1..=brute::length(logs[node])).contains(&(index as u32)), "{logs:?}");
                marked[node] = marked[node].max(brute::prefix(logs[node], index as u32));
            }
            // A reason about copies also rests on the terms that other logs have used.
            if !reason.why.contains("by then") {
                assert!(!position(&marked, &[]).past().summary.possible, "{logs:?}");
            }
        }
    }
}
