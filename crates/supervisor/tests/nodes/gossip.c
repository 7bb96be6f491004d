#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/time.h>
#include <unistd.h>

static long known[1000];
static int count;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static void *learn(void *value) {
  usleep(random() % 20000);
  pthread_mutex_lock(&lock);
  int place = 0;
  while (place < count && known[place] != (long)value) place++;
  if (place == count) printf("got %ld\n", known[count++] = (long)value);
  pthread_mutex_unlock(&lock);
  return NULL;
}

static void *gossip(void *unused) {
  for (;;) {
    usleep(100000);
    struct timeval now;
    gettimeofday(&now, NULL);
    fprintf(stderr, "%ld %ld\n", (long)now.tv_sec, (long)now.tv_usec);
    pthread_mutex_lock(&lock);
    if (count > 0) printf("tell %ld %ld\n", random() % 1000, known[random() % count]);
    pthread_mutex_unlock(&lock);
  }
}

int main(void) {
  unsigned seed;
  if (fread(&seed, sizeof seed, 1, fopen("/dev/urandom", "r")) != 1) return 1;
  srandom(seed);
  setlinebuf(stdout);
  unsigned core;
  unsigned long long start = __builtin_ia32_rdtsc();
  while (__builtin_ia32_rdtsc() < start + 1000000) {}
  printf("ready %d %u %llu at %p\n", getpid(), seed, __builtin_ia32_rdtscp(&core), (void *)&seed);
  pthread_t thread;
  pthread_create(&thread, NULL, gossip, NULL);
  for (long value; scanf("%ld", &value) == 1; pthread_detach(thread)) {
    pthread_create(&thread, NULL, learn, (void *)value);
  }
}
