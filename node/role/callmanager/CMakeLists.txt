rehome_library(callmanager PURE
    SOURCES
        broker.c
        call.c
        callmanager.c
        device.c
        device_move.c
        device_talk.c
        device_trunk.c
        dialplan.c
        feature.c
        keypad.c
        mesh.c
        party.c
        party_codecs.c
        party_media.c
        route.c
        subscribers.c
        takeover.c
    USES registry)

rehome_test(callmanager_broker USES callmanager)
rehome_test(callmanager_call USES callmanager)
rehome_test(callmanager_device USES callmanager)
rehome_test(callmanager_feature USES callmanager)
rehome_test(callmanager_media USES callmanager)
rehome_test(callmanager_mesh USES callmanager)
rehome_test(callmanager_moment USES callmanager)
rehome_test(callmanager_route USES callmanager)
rehome_test(callmanager_trunk USES callmanager)
