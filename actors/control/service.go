// Package control is the service that owns cluster-wide state: membership, the map of shards to nodes, the plugin
// registry, the generations of the rule set, session signing keys and cluster secrets. It has one shard.
package control

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Name is the service's name.
const Name = domain.ServiceControl

// Shards is the service's number of shards.
const Shards = 1

// New returns the specification of the control service, which enforces the given policy.
func New(p Policy) shard.Spec {
	s := &service{p}
	return shard.Spec{
		Service: Name,
		Eraser:  backtestEraser(),
		Handlers: append(slices.Concat(s.backtestHandlers(), s.suggestionHandlers(), s.spaceHandlers(),
			s.apiKeyHandlers(), s.appHandlers(), s.editorHandlers(), policyHandlers(), importHandlers(),
			jobHandlers(), healthHandlers(), s.hashListHandlers()), []shard.Handler{
			shard.Command(opPutKeys, s.putKeys),
			shard.Query(opKeys, s.keys),
			shard.Command(opPutChunk, s.putChunk),
			shard.Command(opRegister, s.register),
			shard.Query(opVersions, s.versions),
			shard.Query(opChunk, s.chunk),
			shard.Command(opSetRule, s.setRule),
			shard.Query(opRuleSet, s.ruleSet),
			shard.Command(opMark, s.mark),
			shard.Query(opMarked, s.marked),
			shard.Command(opRotateKeys, s.rotateKeys),
			shard.Command(opFound, s.initCluster),
			shard.Query(opMap, s.clusterMap),
			shard.Command(opJoin, s.join),
			shard.Command(opAnnounce, s.announce),
			shard.Command(opSetMember, s.setMember),
			shard.Command(opFinishMember, s.finishMember),
			shard.Command(opAssign, s.assign),
			shard.Command(opStage, s.stage),
			shard.Command(opDrop, s.drop),
			shard.Command(opRaise, s.raiseFormat),
			shard.Command(opRaiseToFloor, s.raiseToFloor),
			shard.Command(opRaiseReplication, raiseReplication),
			shard.Command(opStep, s.step),
			shard.Command(opSettle, s.settle),
			shard.Command(opQuarantine, s.quarantine),
			shard.Query(opHistory, s.history),
			shard.Command(opSign, s.sign),
			shard.Query(opSigners, s.signers),
			shard.Command(opSetSigner, s.setSigner),
			shard.Query(opOldestUpload, s.oldestUpload),
			shard.Command(opSweepUploads, s.sweepUploads),
			shard.Command(opResume, s.resume),
			shard.Command(opExtend, s.extend),
			shard.Command(opMapMemberships, s.mapMemberships),
			shard.Query(opLapsedOperatorOf, lapsedOperatorOf),
			shard.Command(opChangeCredential, changeCredential),
			shard.Command(opRecordCustody, recordCustody),
			shard.Command(opPutList, s.putList),
			shard.Command(opChangeLearning, changeLearning),
			shard.Query(opLearning, learningRecord),
			shard.Command(opRotateNetworkKey, rotateNetworkKey),
			shard.Query(opNetworkKeys, readNetworkKeys),
			shard.Query(opDeployment, deployment),
			shard.Command(opRecordApplied, s.recordApplied),
			shard.Command(opChangeSite, s.changeSite),
			shard.Query(opCategories, categories),
			shard.Query(opExpirySchedule, expirySchedule),
			shard.Command(opChangeExpiry, changeExpiry),
		}...),
		Redact:      redact,
		Tidy:        s.cleanup(),
		KeepExpired: s.expireKeys,
	}
}

// The service's tables. All keys are in slot 0.
const (
	tableKeys    = 'k' // → Keys
	tableVersion = 'p' // plugin name, 0, number(4) → PluginVersion
	tableDigest  = 'd' // plugin name, 0, digest → number
	tableChunk   = 'm' // digest, number(4) → bytes of the module
	tableUpload  = 'u' // digest → storedUpload, until the module is registered
	tableList    = 'L' // digest → storedList; the text is in tableChunk
	tableRuleSet = 'r' // → the current RuleSet
	tablePast    = 'g' // generation(8) → the RuleSet of that generation
	tableHistory = 'h' // plugin name → history, the range of retained changes
	tableChange  = 'v' // plugin name, 0, number(8) → VersionChange
	tableSigner  = 'q' // key id → SignerKey
	tableMark    = 'f' // name → true, when a one-time job has completed (see Client.Once)

	tableCluster   = 'c' // → clusterHead
	tableMember    = 'n' // node → Member
	tablePlacement = 's' // service, 0, shard(2) → Placement
	tableToken     = 't' // id of a join token → usedToken
	tableFormer    = 'x' // node → time of its removal; the node needs a new token to rejoin
)

func at(table byte, rest ...[]byte) shard.Key { return shard.KeyAt(table, 0, rest...) }

type service struct{ policy Policy }

type nothing struct{}

type mark struct {
	domain.Meta `cbor:"1,keyasint"`
	Name        string `cbor:"2,keyasint"`
}

type whichMark struct {
	Name string `cbor:"1,keyasint"`
}

func (s *service) mark(tx *shard.Tx, c *mark) (struct{}, error) {
	tx.Put(at(tableMark, []byte(c.Name)), true)
	return struct{}{}, nil
}

func (s *service) marked(v *shard.View, q *whichMark) (bool, error) {
	return v.Has(at(tableMark, []byte(q.Name))), nil
}
