rehome_library(sip PURE
    SOURCES
        sip_binding.c
        sip_body.c
        sip_call.c
        sip_call_dial.c
        sip_call_flow.c
        sip_call_hooks.c
        sip_call_media.c
        sip_call_method.c
        sip_call_refer.c
        sip_call_setup.c
        sip_credentials.c
        sip_codecs.c
        sip_dialog.c
        sip_digest.c
        sip_edge.c
        sip_guard.c
        sip_intake.c
        sip_invite.c
        sip_login.c
        sip_message.c
        sip_preserved.c
        sip_probe.c
        sip_refusal.c
        sip_registrar.c
        sip_sdp.c
        sip_slot.c
        sip_store.c
        sip_stream.c
        sip_text.c
        sip_transaction.c
        sip_trunk.c
        sip_uri.c
        sip_writer.c
    USES registry
    PACKAGES re)

rehome_test(sip_sdp USES base sip)
rehome_test(sip_edge USES sip callmanager)
rehome_test(sip_message USES base sip)
rehome_test(sip_refusal USES sip callmanager)
rehome_test(sip_transaction USES sip callmanager)

# The SIP edge with the real CallManager.
foreach(test IN ITEMS sip_agent sip_call sip_call_codecs sip_call_consult sip_call_failover sip_call_flow sip_call_media sip_call_rules
        sip_trunk)
    rehome_test(${test} USES base proto registry callmanager sip sip_call_fixture)
endforeach()
