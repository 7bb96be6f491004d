import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Executors;

public class Gossip {
    static final List<String> known = new ArrayList<>();
    static final Random random = new Random();

    static synchronized void learn(String value) {
        if (known.contains(value)) return;
        known.add(value);
        System.out.println("got " + value);
        if (known.size() == 2) System.gc();
    }

    static synchronized void gossip() {
        System.err.println(System.currentTimeMillis() + " " + System.nanoTime());
        if (known.isEmpty()) return;
        System.out.println("tell " + random.nextInt(1000) + " " + known.get(random.nextInt(known.size())));
    }

    public static void main(String[] arguments) {
        System.out.println("ready " + ProcessHandle.current().pid() + " " + UUID.randomUUID() + " " + new Object());
        var pool = Executors.newScheduledThreadPool(3);
        pool.scheduleAtFixedRate(Gossip::gossip, 100, 100, MILLISECONDS);
        new BufferedReader(new InputStreamReader(System.in))
            .lines()
            .forEach(line -> pool.schedule(() -> learn(line), random.nextInt(20), MILLISECONDS));
    }
}
