/* bench_sim: how much faster than real time the default cluster runs with 100 phones, under traffic
 * and faults, on one core; and how much memory that takes.
 *
 *     bench_sim [lab|srnd] [virtual seconds] [phones] [keep] */
#include "cluster/sim/sim_topology.h"
#include "tests/bench/chaos.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>

int main(int argc, char **argv)
{
    const char *profile = argc > 1 ? argv[1] : "lab";
    int64_t seconds = argc > 2 ? atoll(argv[2]) : 300;
    uint32_t phones = argc > 3 ? (uint32_t)atoi(argv[3]) : 100;
    bool keep = argc > 4;

    static struct topology topology;
    struct sim_topology_size size;
    sim_topology_default(phones, profile, &size);
    if (seconds <= 0 || phones == 0 || sim_topology_make(&size, &topology) != ERR_OK) {
        fprintf(stderr, "usage: bench_sim [lab|srnd] [virtual seconds] [phones] [keep]\n");
        return 64;
    }

    double began = chaos_cpu_s();
    struct sim_world *w = sim_world_new(&(struct sim_world_config){
        .topology = &topology, .seed = 1, .keep = keep, .delay_min = {60}, .delay_max = {300}});
    chaos_run(w, seconds);
    double took = chaos_cpu_s() - began;

    struct rusage usage;
    getrusage(RUSAGE_SELF, &usage);
    const struct sim_history *r = sim_world_recording(w);
    struct sim_net_stats net = sim_net_stats(sim_world_net(w));
    double virtual_s = (double)(sim_world_now(w)) / 1e6;

    printf("%s: %u phones, %.0f virtual s in %.2f s of CPU: %.0f times real time\n", profile,
           phones, virtual_s, took, virtual_s / took);
    printf("%llu events, %llu frames (%.0f a virtual second), %llu faults, %.0f MiB at most\n",
           (unsigned long long)r->total, (unsigned long long)net.frames,
           (double)net.frames / virtual_s,
           (unsigned long long)(sim_world_fired(w, FAULT_CRASH) + sim_world_fired(w, FAULT_HANG)),
           (double)usage.ru_maxrss / 1024);

    sim_world_free(&w);
    return 0;
}
