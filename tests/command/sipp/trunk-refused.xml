<?xml version="1.0"?>
<!-- A trunk calls the number of -s, and waits until a node that stops refuses the call. -->
<scenario name="trunk-refused">
  <send retrans="500"><![CDATA[
      INVITE sip:[service]@[remote_ip] SIP/2.0
      Via: SIP/2.0/[transport] [local_ip]:[local_port];branch=[branch]
      From: <sip:4930123@[local_ip]>;tag=[pid]-[call_number]
      To: <sip:[service]@[remote_ip]>
      Call-ID: [call_id]
      CSeq: 1 INVITE
      Contact: <sip:4930123@[local_ip]:[local_port]>
      Content-Type: application/sdp
      Content-Length: [len]

      v=0
      o=- 1 1 IN IP4 [local_ip]
      s=-
      c=IN IP4 [local_ip]
      t=0 0
      m=audio [media_port] RTP/AVP 0
      a=sendrecv
  ]]></send>
  <recv response="100"/>
  <recv response="180"/>
  <recv response="503"/>
</scenario>
