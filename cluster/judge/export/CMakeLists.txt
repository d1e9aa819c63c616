rehome_library(export
    SOURCES
        jepsen.c
        jepsen_forwards.c
        sip_pcap.c
    USES base proto check figures store
    PACKAGES jansson)
