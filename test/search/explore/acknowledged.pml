/* The protocol of acknowledged.ts. A leader sends N proposals to two learners. Each syncs them one by one and acknowledges. */
chan down1 = [N] of { byte };
chan down2 = [N] of { byte };
chan up1 = [N] of { byte };
chan up2 = [N] of { byte };
byte sent = 0;
byte acks1 = 0;
byte acks2 = 0;
byte syncing1 = 0;
byte syncing2 = 0;

active proctype leader() {
end: do
  :: atomic { sent < N -> down1!1; down2!1; sent++ }
  :: atomic { up1?_ -> acks1++ }
  :: atomic { up2?_ -> acks2++ }
  od
}

active proctype learner1() {
end: do
  :: atomic { down1?_ -> syncing1++ }
  :: atomic { syncing1 > 0 -> syncing1--; up1!1 }
  od
}

active proctype learner2() {
end: do
  :: atomic { down2?_ -> syncing2++ }
  :: atomic { syncing2 > 0 -> syncing2--; up2!1 }
  od
}
