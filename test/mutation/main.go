// Command mutants breaks each invariant on purpose, and checks that a test turns red. It changes no file: the go command compiles an overlay. Run
// it with `make mutants`; docs/internals/mutation-tests.md is what it prints. Words as arguments choose the breaks whose line contains one of them.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// mutant is one deliberate break.
type mutant struct {
	invariant, what string
	file, from, to  string // several replacements are separated by ¦
	pkg, test       string
}

var mutants = []mutant{
	{"1", "the log is written without fsync", "runtime/replica/log_store.go", "pebble.Sync", "pebble.NoSync", "./test/contract", "TestPowerLoss"},
	{"2", "fencing by base is off", "runtime/shard/machine.go", "if fencing && h.Base < m.meta.Base {¦if fencing && (h.Base > m.meta.Base || h.Head != m.meta.Head) {", "if false {¦if false {", "./runtime/shard", "TestFencing"},
	{"2", "an entry from a state that never was is executed", "runtime/shard/machine.go", "if fencing && (h.Base > m.meta.Base || h.Head != m.meta.Head) {", "if false {", "./runtime/shard", "TestFencing"},
	{"2, 7", "callers are answered whatever became of the entry", "runtime/shard/evaluate.go", "	if c.err == nil {\n		if !c.b.empty() {", "	if true {\n		if !c.b.empty() {", "./runtime/shard", "TestUnknownOutcome"},
	{"2", "what a failed command wrote joins the batch", "runtime/shard/evaluate.go", "		if err != nil {\n			return nil, err\n		}\n		if len(tx.own)", "		_ = err\n		if len(tx.own)", "./runtime/shard", "TestFailedCommandLeavesNothing"},
	{"19", "a jump to a block that is closed is taken for one forward", "plugins/meter/dispatch.go", "&& w.frames[to].serial == w.frames[d.frame].serial+to-d.frame", "", "./plugins/meter", "TestLooksOfDispatch"},
	{"2", "a shard that leads again does not wait for what others have committed", "runtime/replica/leader_check.go", "r.led.Load() == term && !r.broken", "r.led.Load() != 0 && !r.broken", "./runtime/replica", "TestRegained"},
	{"1", "a vote is not synced", "runtime/replica/stable_store.go", "b.Set(store.StableKey(s.shard, k), v, nil), b.Commit(s.sync)", "b.Set(store.StableKey(s.shard, k), v, nil), b.Commit(pebble.NoSync)", "./runtime/replica", "TestElectionPromisesAreDurable"},
	{"1", "a replica asks for votes in a term that it may forget", "runtime/replica/stable_store.go", "err := t.settle()", "err := error(nil)", "./runtime/replica", "TestElectionPromisesAreDurable"},
	{"1", "a large entry never gets to a follower on a slow link", "runtime/replica/network.go",
		"default: // a request", "case false: // a request", "./runtime/replica", "TestSlowLinkIsNoDeadOne"},
	{"1", "raft hears of others while it stops", "runtime/replica/open.go", "	r.transport.stop()\n	err := within(", "	err := within(", "./runtime/replica", "TestStopInInstall"},
	{"1", "a state that is about to be replaced becomes a snapshot", "runtime/replica/fsm.go", "m.pending != \"\" {\n		return nil, errSuperseded", "false {\n		return nil, errSuperseded", "./runtime/replica", "TestRegression"},
	{"2", "a late answer finds who asks now", "runtime/system/system.go", "s.next.Store(rand.Uint64())", "_ = rand.Uint64", "./runtime/system", "TestLateAnswer"},
	{"2", "what was read before another leader is answered", "runtime/shard/evaluate.go", "return a.cfg.Machine.Meta().Base != c.b.base.Base", "return false", "./runtime/shard", "TestReadBeforeAnotherLeader"},
	{"2", "remembered values outlive the state", "runtime/shard/read_cache.go", "if r.base != base {", "if false {", "./runtime/shard", "TestRecentValuesAreOfTheState"},
	{"2", "a decoded value outlives its bytes", "runtime/shard/decode_cache.go",
		"&& bytes.Equal(p.bytes, b)", "&& !bytes.Equal(p.bytes, nil)", "./runtime/shard", "TestDecodedValuesAreOfTheState"},
	{"3", "command ids are not looked up", "runtime/shard/evaluate.go", "if dedupe && (r.Again || !m.Fresh) {", "if false {", "./runtime/shard", "TestSameCommandOnce"},
	{"3", "what waited for a leader is taken for new", "runtime/shard/actor.go", "r.Again = r.Again || !a.leading", "_ = r", "./runtime/shard", "TestTakingOver"},
	{"7", "a full queue says that nothing has happened", "runtime/shard/actor.go", "err = ErrUnknown", "_ = err", "./runtime/shard", "TestFullQueueAfterUnknownOutcome"},
	{"3", "an item does not answer for its creation", "runtime/shard/dedupe.go",
		"if h.evident(m, cmd) {", "if false {", "./runtime/shard", "TestCreationOnce"},
	{"3", "ids are not bound to the body", "runtime/shard/dedupe.go", "body != m.Body", "body != body", "./runtime/shard", "TestSameCommandOnce"},
	{"3", "an id that was forgotten is taken for new", "runtime/shard/dedupe.go", "if !m.ID.Derived() && m.ID.Time().UnixMilli() <", "if false && m.ID.Time().UnixMilli() <", "./runtime/shard", "TestForgetting"},
	{"4", "an entry may leave a gap in the sequence", "runtime/shard/machine.go", "if seq != next.Head+1 {", "if false {", "./runtime/shard", "TestEventsHaveNoGap"},
	{"5", "a delivery is applied wherever the cursor is", "runtime/shard/deliver.go", "have != d.from {", "have != have {", "./runtime/shard", "TestDeliveryIsEffectOnce"},
	{"5", "the cursor does not move with the effects", "runtime/shard/deliver.go", "if reach != d.from {", "if false {", "./runtime/shard", "TestDeliveryIsEffectOnce"},
	{"5", "the cursor stays although events had effects", "runtime/shard/deliver.go",
		" && b.empty() {", " {", "./runtime/shard", "TestEventsWithoutEffectShareAnEntry"},
	{"5", "a log that is still replayed is taken for a wrong one", "runtime/shard/feed.go", "after.Seq > meta.Head && f.complete {", "after.Seq > meta.Head {", "./runtime/shard", "TestConsumerAheadOfReplay"},
	{"8", "a storage error does not end the process", "runtime/store/store.go",
		"n.opts.Fatal(fmt.Errorf(\"store: %s\", oneLine(err)))", "_ = oneLine(err)", "./runtime/replica", "TestStorageError"},
	{"8", "what is new is taken in although the disk is full", "runtime/shard/evaluate.go",
		"a.cfg.Full != nil && a.cfg.Full()", "false", "./test/contract", "TestFullDisk"},
	{"8", "a disk that does not answer has not failed", "runtime/store/failstop.go",
		"case left == 0:", "case left < -glances:", "./runtime/store", "TestHangingDisk"},
	{"8", "a leader whose disk hangs goes on to speak", "runtime/replica/transport.go",
		"if t.silenced() {", "if false {", "./runtime/replica", "TestHangingDisk"},
	{"8", "listeners stay with a node whose disk hangs", "node/lag.go",
		"n.gateway.Dismiss()", "_ = n.gateway", "./node", "TestListenersLeaveAHangingDisk"},
	{"21", "a page takes what is older than the event that it heard", "gateway/edge/position.go",
		"c.await(event) == nil && c.Late", "false", "./gateway", "TestReadsBecauseOfAnEvent"},
	{"8", "a node without room leads on", "actors/control/placement/state.go",
		" && !r.DiskFull", "", "./actors/control/placement", "TestFullDisk"},
	{"8", "a node whose clock is wrong leads on", "actors/control/placement/state.go",
		" && pl.clocks[node].Abs() < ClockLimit", "", "./actors/control/placement", "TestWrongClockLeadsNothing"},
	{"10", "consumers that have not read are not waited for", "runtime/shard/feed.go", "at, all = unheard, false", "at = seq", "./runtime/shard", "TestStuckConsumerKeepsEvents"},
	{"10", "a consumer is waited for in as many shards as the producer has", "runtime/shard/feed.go", "for i := range shards {", "for i := range min(shards, 1) {", "./runtime/shard", "TestEveryShardOfAConsumerKeepsEvents"},
	{"10", "young events are dropped", "runtime/shard/log_retention.go", "min(acked, old.Seq)+1", "max(acked, old.Seq)+1", "./runtime/shard", "TestTrimming"},
	{"10", "old events stay where nobody writes any more", "runtime/shard/log_retention.go",
		"keep > first && a.overdue(first)", "false", "./runtime/shard", "TestQuietShardForgetsReplies"},
	{"10", "a poison event is tried for ever", "runtime/shard/puller.go", "if p.failures >= parkAfter {", "if false {", "./runtime/shard", "TestPoisonIsParked"},
	{"10", "what was parked may be delivered again and again", "runtime/shard/dead_letters.go", "	tx.set(store.KindDead, key, nil)\n", "", "./runtime/shard", "TestLetterIsDeliveredAgain"},
	{"11", "the queue has no bound", "runtime/shard/actor.go", "len(a.pending) >= a.cfg.MaxQueue &&", "len(a.pending) < 0 &&", "./runtime/shard", "TestQueueIsBounded"},
	{"11", "the rest of a long delivery goes before what waits", "runtime/shard/evaluate.go", "a.pending = append(a.pending, rest)", "a.pending = append([]*Request{rest}, a.pending...)", "./runtime/shard", "TestSlowEventsLeaveRoom"},
	{"12", "an entry of a newer format is read as ours", "runtime/wire/entry.go", "!known.Includes(int(b[0]))", "false", "./runtime/shard", "TestNewerEntryStops"},
	{"12", "the format rises before all programs know it", "domain/cluster.go", "format == 0 || newest < format", "newest > format", "./actors/control", "TestFormatRisesWithTheLastMember"},
	{"12", "a node without others never says what its program knows", "node/status.go", "	if !n.cfg.Clustered() {\n		if err", "	if false {\n		if err", "./node", "TestLoneNodeReachesTheNewestFormat"},
	{"12", "a new service joins before the format that brings it", "node/add_services.go", "s.since <= m.Format && ", "", "./node", "TestNewServiceJoinsOldData"},
	{"9", "a founder that has not begun is taken for a voter", "actors/control/placement/change.go", "s.groups[r.ID] == nil && pl.keeps(r.Node):", "false:", "./actors/control/placement", "TestPlan"},
	{"10", "a service that does not exist yet is waited for", "runtime/shard/log_retention.go", "a.cfg.Absent(service) && ", "false && ", "./runtime/shard", "TestAbsentConsumer"},
	{"12", "events of a newer format are written before it is raised", "actors/control/rules.go", "if tx.Format() < domain.PlatformFormat {", "if false {", "./actors/control", "TestPlatformWaitsForTheFormat"},
	{"12", "evidence is kept before the format is raised", "actors/moderation/evaluate.go", "if tx.Format() >= domain.PlatformFormat {", "if true {", "./actors/moderation", "TestNothingNewBeforeTheFormat"},
	{"13", "a shard leads without its rules", "runtime/shard/lead.go", "	if a.spec.Gain != nil {", "	if false {", "./runtime/shard", "TestGainGatesLeadership"},
	{"13", "an event whose handler fails is skipped", "runtime/shard/deliver.go", "		if err != nil {\n			reach, out.failed", "		if err != nil && false {\n			reach, out.failed", "./runtime/shard", "TestPoisonIsParked"},
	{"9", "a new replica answers for one that was removed", "runtime/peer/groups.go", " || l.id != string(arg[2:])", "", "./runtime/peer", "TestGroups"},
	{"9", "data of one replica are used by another", "runtime/replica/identity.go", "case found && orNode(id, c.Node) != c.ID:", "case found && orNode(id, c.Node) != c.ID && false:", "./runtime/replica", "TestIdentity"},
	{"9", "a voter leaves while another one does not know who remains", "actors/control/placement/change.go", " || !s.informed(m.ID)", "", "./actors/control/placement", "TestRemovalWaitsUntilAllKnow"},
	{"9", "a node of another incarnation goes on", "node/cluster_map.go", "self.Incarnation > n.record.Incarnation:", "false:", "./node", "TestBelongs"},
	{"14", "an empty directory becomes a cluster by itself", "node/node.go",
		"case foundsItself(n.cfg):", "case true:", "./test/contract", "TestNoClusterByItself"},
	{"14", "a node that has had others begins a cluster beside them", "node/config_check.go",
		"cfg.Dev && !cfg.Clustered()", "cfg.Dev", "./node", "TestNoSecondCluster"},
	{"15", "what the active version fails on is not judged again", "plugins/host/judge.go", "if o.Failure == \"\" || second == nil {", "if second != first {", "./plugins/host", "TestTheLastGoodVersionJudgesTheSameItem"},
	{"15", "what a failed call wrote stays", "plugins/host/call.go", "	if c.state != nil {\n		c.state.Rewind(c.mark)", "	if c.state == nil {\n		c.state.Rewind(c.mark)", "./plugins/host", "TestTheLastGoodVersionSeesNoWritesOfTheFailedOne"},
	{"15", "five failures in a minute are not too many", "plugins/host/circuit_breaker.go", "soon := n >= tripFailures &&", "soon := n > tripShare+1 &&", "./plugins/host", "TestBreaker"},
	{"15", "a rule is suspended although there is a good version", "actors/control/lifecycle.go", "if !ok || same &&", "if ok || same &&", "./actors/control", "TestQuarantineRestores"},
	{"15", "a rule is suspended although its configuration before was good", "actors/control/lifecycle.go", "same && bytes.Equal(", "same && !bytes.Equal(", "./actors/control", "TestQuarantineRestoresTheConfiguration"},
	{"15", "a version that failed too often judges on", "node/rollout/quarantine.go", "set, err := m.control.Quarantine(ctx, q)", "set, err := m.control.RuleSet(ctx)", "./test/contract", "TestHostileRules"},
	{"15", "a rule without a good version never judges again", "actors/control/lifecycle.go", "return !now.Before(v.Until) && p.unsigned", "return now.Before(v.ChangedAt) && p.unsigned", "./test/contract", "TestHostileRules"},
	{"16", "golden tests that fail keep no version from judging", "plugins/golden/golden.go", "if len(faults) == 0 {", "if len(faults) >= 0 {", "./test/contract", "TestVersionsSurviveKills"},
	{"16", "golden tests run only where a version is uploaded", "plugins/host/host.go", "if err := h.Prove(ctx, set); err != nil {", "if err := h.Prove(ctx, set); false && err != nil {", "./plugins/host", "TestGoldenTestsRunWhereARuleIsPrepared"},
	{"16", "a rule may remember something between items", "plugins/host/golden.go", "fault = golden.Differ(&t.Outcome, &s.outcome)", "fault = nil", "./plugins/host", "TestGoldenNoticesWhatRulesRemember"},
	{"16", "a version may judge before its golden tests have passed", "actors/control/rules.go", "case !v.State.Runnable():", "case false:", "./actors/control", "TestRuleRefusals"},
	{"16", "a version in quarantine may be activated", "actors/control/rules.go", "case v.State == domain.VersionQuarantined:¦case !v.State.Runnable():", "case false:¦case !v.State.Runnable() && v.State != domain.VersionQuarantined:", "./actors/control", "TestQuarantineRestores"},
	{"16", "unsigned versions judge where signatures are asked for", "actors/control/policy.go", "return !p.Asks(r) || signed(v)", "return true", "./actors/control", "TestSignatures"},
	{"16", "an unsigned version leaves quarantine where a signature is asked for", "actors/control/policy.go", "case r != nil && !p.Trusts(r, v):", "case false:", "./actors/control", "TestUnsignedActiveVersion"},
	{"16", "what relied on a removed key judges on until the rule's next change", "node/rollout/signature_policy.go", "return m.policy.Asks(&r) }) {", "return m.policy.Signed }) {", "./node", "TestRemovedKeyWithdrawsVersions"},
	{"16", "an interrupted upload is not taken up", "node/rollout/upload.go", "case domain.VersionUploaded, domain.VersionAdmitted, domain.VersionCompiled:\n		default:", "case domain.VersionRetired:\n		default:", "./node", "TestInterruptedUploadIsTakenUp"},
	{"17", "a change upon a stale reading is made", "actors/control/rules.go", "c.IfMatch != domain.AnyMatch && c.IfMatch != old.Changed", "c.IfMatch < 0", "./test/contract", "TestTwoOperatorsAtOnce"},
	{"17", "decisions of two rule sets bear one number", "actors/moderation/generation.go", "		return j, g, nil", "		return j, g | 1, nil", "./test/contract", "TestSwapUnderLoad"},
	{"17", "what is swapped out is not freed", "actors/moderation/generation.go", "			old.Close()\n			delete(s.judges, g)", "			_ = old\n			delete(s.judges, g)", "./test/contract", "TestSwapUnderLoad"},
	{"17", "an instance that is taken over works for the judge before", "plugins/host/instance_pool.go", "c.in, in.ctx = in, &callContext{context.Background(), c.call}", "c.in = in", "./plugins/host", "TestWhatIsTakenOverServesItsNewJudge"},
	{"17", "an instance is taken over under other limits", "plugins/host/instance_pool.go", "c.call.rule, c.call.limits}", "c.call.rule, domain.RuleLimits{}}", "./plugins/host", "TestWhatIsTakenOver"},
	{"17", "what was started for a swap is not freed", "plugins/host/instance_pool.go", "n := min(len(list), h.lacking(k))", "n := len(list)", "./plugins/host", "TestSparesAreFreed"},
	{"18", "rules share their values", "plugins/host/imports_state.go", "c.state.Value(c.rule, key,¦c.state.SetValue(c.rule, key,", "c.state.Value(\"\", key,¦c.state.SetValue(\"\", key,", "./plugins/host", "TestRulesDoNotShareTheirState"},
	{"18", "modules import what their manifest does not name", "plugins/host/admit.go", "; !a.can.Has(need) {", "; need != need {", "./plugins/host", "TestCheckRefusesWhatTheManifestDoesNotName"},
	{"18", "what a shadow writes stays", "plugins/host/judge.go", "defer state.Rewind(state.Mark())", "state.Mark()", "./plugins/host", "TestShadow"},
	{"19", "what one call leaves in the gauge counts in the next", "plugins/host/fuel.go", "	t.gauge.Set(uint64(int64(t.given) - int64(taken)))", "", "./plugins/host", "TestFuelIsEqual"},
	{"19", "bulk instructions cost the same whatever their length", "plugins/meter/cost.go", "bytesPerUnitLog2 = 4 ", "bytesPerUnitLog2 = 40 ", "./plugins/meter", "TestCosts"},
	{"19", "nested calls are not bounded", "plugins/meter/charge.go", "int64(o.p.limits.CallDepth)", "int64(1<<30)", "./plugins/meter", "TestDepth"},
	{"19", "a call goes on after its deadline", "plugins/host/fuel.go", "if c.clock() > c.until {", "if c.clock() < 0 {", "./plugins/host", "TestDeadline"},
	{"20", "a canary that decides too differently is promoted", "node/rollout/canary.go", "case max(shift, -shift) > domain.CanaryMaxShift:", "case false:", "./node", "TestCanaryEnds"},
	{"20", "a canary is weighed against nothing", "node/rollout/canary.go", " || active.Judged < enough(items, c.Share)", "", "./node/rollout", "TestWeigh"},
	{"20", "a canary that is to be taken away is promoted", "node/rollout/canary.go", "if v == canaryPromoted {", "if v != canaryWaits {", "./node", "TestCanaryEnds"},
	{"20", "what a canary fails on is not counted", "plugins/host/judge.go", "	*failed = append(*failed, *o)\n", "", "./actors/moderation", "TestStatsOfFailuresThatAnotherVersionMadeGood"},
	{"20", "a canary is never promoted", "node/rollout/canary.go", "	return canaryPromoted, told", "	return canaryWaits, told", "./node/rollout", "TestWeigh"},
	{"21", "a node is ready before it has caught up", "node/node.go", " && !n.catchingUp()", "", "./node", "TestServesBeforeItIsReady"},
	{"21", "a node that starts asks itself how much there is", "node/event_feeds.go", "f.newest(producer, index, shard.Cursor{})¦isWhole(a.Leading())", "f.find(producer, index, shard.Cursor{})¦isWhole(true)", "./node", "TestStartsCaughtUp"},
	{"21", "a copy of query answers before it is built", "node/node.go",
		"Query: n.lists", "Query: n.query", "./node", "TestOldCopyAnswers"},
	{"21", "no news of sessions is good news", "gateway/edge/stale.go", "h == nil || h.HearsOf(user)", "true || h.HearsOf(user)", "./gateway", "TestNoNewsOfSessions"},
	{"22", "a private space is open to every account", "gateway/edge/space.go", "(s.Public || id.Roles.Moderates())",
		"true", "./gateway/spaces", "TestDiscussions"},
	{"22", "a member of a space moderates it", "gateway/edge/space.go", "if a.grants(roles[space]) {", "if true {",
		"./gateway/spaces", "TestQueue"},
	{"22", "streams tell of all spaces", "gateway/edge/events.go", "g.audible(s, c.Hints)", "c.Hints[:]",
		"./gateway/spaces", "TestEvents"},
	{"22", "rules have one memory for all spaces", "actors/moderation/evaluate.go", ", space: item.Space}", "}",
		"./gateway/spaces", "TestRulesOfASpace"},
	{"22", "a space has any amount of fuel", "actors/moderation/space_rules.go", "p.spent >= share*fuelBurst.Seconds()",
		"false", "./actors/moderation", "TestShareOfFuel"},
}

func main() {
	dir, err := os.MkdirTemp("", "mutants")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	defer os.RemoveAll(dir)
	alive := 0
	fmt.Println("| invariant | broken on purpose | test | result |\n|---|---|---|---|")
	for i, m := range mutants {
		if !m.chosen(os.Args[1:]) {
			continue
		}
		verdict := "red"
		if err := m.run(dir, i); err != nil {
			alive++
			verdict = "**" + err.Error() + "**"
		}
		fmt.Printf("%v %s |\n", m, verdict)
	}
	if alive > 0 {
		fmt.Fprintf(os.Stderr, "%d of %d mutants live\n", alive, len(mutants))
		os.Exit(1)
	}
}

// String is the mutant's line of the table, without the result.
func (m mutant) String() string {
	return fmt.Sprintf("| %s | %s | `%s` |", m.invariant, m.what, m.test)
}

// chosen reports whether one of the words is in the line or the test's package; without words every mutant is chosen.
func (m mutant) chosen(words []string) bool {
	return len(words) == 0 || slices.ContainsFunc(words, func(w string) bool { return strings.Contains(m.String()+m.pkg, w) })
}

// broken returns the source with the break.
func (m mutant) broken(text string) (string, error) {
	to := strings.Split(m.to, "¦")
	for i, from := range strings.Split(m.from, "¦") {
		if !strings.Contains(text, from) {
			return "", fmt.Errorf("the text to break is not in %s any more", m.file)
		}
		text = strings.ReplaceAll(text, from, to[i])
	}
	return text, nil
}

// run compiles the mutant and runs its test; the error says that nothing turned red.
func (m mutant) run(dir string, number int) error {
	src, err := os.ReadFile(m.file)
	if err != nil {
		return err
	}
	text, err := m.broken(string(src))
	if err != nil {
		return err
	}
	path, err := filepath.Abs(m.file)
	if err != nil {
		return err
	}
	broken := filepath.Join(dir, fmt.Sprintf("%02d.go", number))
	if err := os.WriteFile(broken, []byte(text), 0o600); err != nil {
		return err
	}
	overlay, err := json.Marshal(map[string]map[string]string{"Replace": {path: broken}})
	if err != nil {
		return err
	}
	file := filepath.Join(dir, "overlay.json")
	if err := os.WriteFile(file, overlay, 0o600); err != nil {
		return err
	}
	cmd := exec.Command("go", "test", "-tags=chaos", "-overlay", file, "-count=1", "-timeout=5m",
		"-run", "^"+m.test+"$", m.pkg)
	cmd.Env = append(os.Environ(), "GOFLAGS="+os.Getenv("GOFLAGS")+" -overlay="+file) // the contract tests build the binary themselves
	out, err := cmd.CombinedOutput()
	switch {
	case err == nil:
		return fmt.Errorf("still green")
	case strings.Contains(string(out), "[build failed]"), strings.Contains(string(out), "[setup failed]"):
		return fmt.Errorf("does not compile: %.300s", out)
	}
	return nil
}
