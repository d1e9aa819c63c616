rehome_library(chaos LAYER 16
    SOURCES
        campaign.c
        campaign_sum.c
        chaos_draw.c
        chaos_hard.c
        chaos_wipe.c
        scenario_shrink.c
        sim_seed.c
        sim_verdict.c
    USES runner)
