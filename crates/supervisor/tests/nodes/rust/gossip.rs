//! Runs on tokio if it has the argument `tokio`, and otherwise on threads.

use std::hash::{BuildHasher, RandomState};
use std::time::{Duration, SystemTime};
use std::{env, io, process, sync::Mutex, thread};
use tokio::io::{AsyncBufReadExt, BufReader};

static KNOWN: Mutex<Vec<String>> = Mutex::new(Vec::new());
const INTERVAL: Duration = Duration::from_millis(100);

fn main() {
    println!("ready {} {}", process::id(), random());
    if env::args().any(|argument| argument == "tokio") {
        tokio::runtime::Runtime::new().unwrap().block_on(with_tasks());
    } else {
        with_threads();
    }
}

fn with_threads() {
    thread::spawn(|| {
        loop {
            thread::park_timeout(INTERVAL);
            gossip();
        }
    });
    for line in io::stdin().lines() {
        thread::spawn(|| {
            thread::sleep(Duration::from_millis(random() % 20));
            learn(line.unwrap());
        });
    }
}

async fn with_tasks() {
    tokio::spawn(async {
        loop {
            tokio::time::sleep(INTERVAL).await;
            gossip();
        }
    });
    let mut lines = BufReader::new(tokio::io::stdin()).lines();
    while let Some(line) = lines.next_line().await.unwrap() {
        tokio::spawn(async {
            tokio::time::sleep(Duration::from_millis(random() % 20)).await;
            learn(line);
        });
    }
}

fn learn(value: String) {
    let mut known = KNOWN.lock().unwrap();
    if !known.contains(&value) {
        println!("got {value}");
        known.push(value);
    }
}

fn gossip() {
    eprintln!("{:?}", SystemTime::now());
    let known = KNOWN.lock().unwrap();
    if !known.is_empty() {
        println!("tell {} {}", random() % 1000, known[random() as usize % known.len()]);
    }
}

fn random() -> u64 {
    RandomState::new().hash_one(0)
}
