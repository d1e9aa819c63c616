rehome_library(phone PURE
    SOURCES
        person.c
        phone.c
        srst.c
        srst_router.c
    USES base proto station)

rehome_test(phone USES base proto station phone fake_world)
rehome_test(phone_fallback USES base proto station phone fake_world)
