//! A process keeps its own order if it calls at the instant of its last return. Equal times of different processes overlap.

use super::files::{judged, says};
use std::fmt::Write;
use synod::base::{Chance, Draws};
use synod::check::Answer::{No, Yes};

fn table(rows: &str) -> String {
    format!("process,op,key,value,result,call,return\n{}\n", rows.replace(" | ", "\n"))
}

#[test]
fn only_the_own_operation_must_come_first() {
    for (earlier, later) in [
        ("A,write,x,1,,0,10 | A,write,x,2,,10,20", "read,x,,1,20,30"),
        ("A,write,x,1,,5,5 | A,write,x,2,,6,6", "read,x,,1,6,6"),
        ("A,add,x,1,,0,10", "read,x,,[],10,20"),
        ("A,enqueue,x,1,,0,10", "drain,x,,[],10,20"),
        ("A,append,x,a,,0,10", "get,x,,,10,20"),
        ("A,txn,,[[:append 1 2]],[[:append 1 2]],0,10", "txn,,[[:r 1 nil]],[[:r 1 []]],10,20"),
    ] {
        let verdict = |process| judged(&table(&format!("{earlier} | {process},{later}"))).verdict;
        assert_eq!([verdict("A"), verdict("B")], [No, Yes], "{earlier}");
    }
}

#[test]
fn the_own_order_holds_across_keys() {
    let rows = "A,put,x,1,,0,10 | B,put,y,1,,0,10 | A,get,y,,,10,20 | B,get,x,,RESULT,10,20";
    says(&judged(&table(&rows.replace("RESULT", ""))), No, "no order of all keys");
    assert_eq!(judged(&table(&rows.replace("RESULT", "1"))).verdict, Yes);
}

/// Five processes use a correct store of four keys. Their clock ticks once in `steps_per_tick` steps.
fn coarse_history(rng: &mut Draws, steps_per_tick: u64) -> String {
    let (mut text, mut store) = (table(""), [const { String::new() }; 4]);
    let mut open = [const { (0, None::<String>) }; 5];
    for step in 0..1_200 {
        let (process, now) = (rng.between(0, 4) as usize, step / steps_per_tick);
        let (call, row) = &mut open[process];
        if let Some(row) = row.take() {
            writeln!(text, "{row},{},{now}", std::mem::replace(call, now)).expect("it is a string");
        } else {
            let key = rng.between(0, 3) as usize;
            *row = Some(if rng.between(0, 1) == 0 {
                store[key] = step.to_string();
                format!("{process},put,{key},{step},")
            } else {
                format!("{process},get,{key},,{}", store[key])
            });
        }
    }
    for (call, row) in open {
        text.extend(row.map(|row| format!("{row},{call},9999\n")));
    }
    text
}

#[test]
fn a_correct_store_passes_with_a_coarse_clock() {
    let mut rng = Draws::new(Chance::from_seed(2));
    for steps_per_tick in [1, 3, 10, 30] {
        let judged = judged(&coarse_history(&mut rng, steps_per_tick));
        assert_eq!(judged.verdict, Yes, "{steps_per_tick}");
        let order = judged.sequential.and_then(|it| it.order).expect("it is linearizable");
        for process in 0..5 {
            assert!(
                order.iter().filter(|it| judged.operations[**it].process == process).is_sorted()
            );
        }
    }
}
