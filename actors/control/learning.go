package control

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableLearning: slug, 0, policy ID, 0 → LearningRecord. Active models are in the configuration of their rule.
const tableLearning = 'K'

// proposeEvery is how long operators are not told of another candidate for the same policy.
const proposeEvery = 30 * 24 * time.Hour

// A LearningRecord is the stored state of learning one policy in one space. It contains no content.
type LearningRecord struct {
	Settings  domain.LearningSettings `cbor:"1,keyasint"`
	Latest    *domain.LearningResult  `cbor:"2,keyasint,omitempty"`
	Candidate []byte                  `cbor:"3,keyasint,omitempty"` // the model of Latest, as JSON, if it is better
	Stopped   string                  `cbor:"4,keyasint,omitempty"`
	ToldAt    time.Time               `cbor:"5,keyasint,omitzero"`
	Answers   []Answer                `cbor:"6,keyasint,omitempty"` // oldest first
}

// An Answer is what a moderator has taught about one revision.
type Answer struct {
	Decision domain.ID `cbor:"1,keyasint"`
	Answer   string    `cbor:"2,keyasint"`
	By       domain.ID `cbor:"3,keyasint"`
	At       time.Time `cbor:"4,keyasint"`
}

// ChangeLearning changes the parts of a record that it has. The caller checks permissions.
type ChangeLearning struct {
	domain.Teach `cbor:"1,keyasint"`
	Settings     *domain.LearningSettings `cbor:"2,keyasint,omitempty"`
	// Trained and Candidate replace those of an earlier training.
	Trained   *domain.LearningResult `cbor:"3,keyasint,omitempty"`
	Candidate []byte                 `cbor:"4,keyasint,omitempty"`
	// Switched records that the model was turned on or off, and Stopped why the server did.
	Switched bool   `cbor:"5,keyasint,omitempty"`
	Stopped  string `cbor:"6,keyasint,omitempty"`
	// Notice is the text of a ticket for the operators, about Trained or Stopped.
	Notice string `cbor:"7,keyasint,omitempty"`
}

func learningKey(k domain.LearningKey) shard.Key {
	return scopedName{k.Space, k.Policy}.key(tableLearning)
}

func learningRecord(v *shard.View, k *domain.LearningKey) (LearningRecord, error) {
	r := LearningRecord{Settings: domain.LearningSettings{Share: domain.DefaultLearningShare}}
	v.Get(learningKey(*k), &r)
	return r, nil
}

func changeLearning(tx *shard.Tx, c *ChangeLearning) (struct{}, error) {
	if c.Space != domain.FirstSpace && !tx.Has(at(tableSpace, []byte(c.Space))) {
		return struct{}{}, domain.Errorf(domain.NotFound, "Space not found.")
	}

	r, _ := learningRecord(&tx.View, &c.LearningKey)
	if c.Settings != nil {
		r.Settings = *c.Settings
	}
	for _, id := range c.Decisions {
		r.Answers = slices.DeleteFunc(r.Answers, func(a Answer) bool { return a.Decision == id })
		r.Answers = append(r.Answers, Answer{id, c.Answer, c.By.ID, tx.At()})
	}

	r.Answers = r.Answers[max(len(r.Answers)-domain.MaxTaughtAnswers, 0):]
	tell := &domain.LearningChanged{LearningKey: c.LearningKey, Text: c.Notice}
	switch {
	case c.Switched:
		r.Stopped = c.Stopped
		r.ToldAt = tx.At()
		if c.Stopped == domain.StoppedOverturned {
			r.Latest = nil
			r.Candidate = nil
		}
		tx.Emit(tell)
	case c.Trained == nil, r.Latest != nil && r.Latest.TrainedAt.After(c.Trained.TrainedAt):
	default:
		if c.Trained.Better && c.Notice != "" && (!c.By.ID.IsZero() || tx.At().Sub(r.ToldAt) >= proposeEvery) {
			r.ToldAt = tx.At()
			tx.Emit(tell)
		} else if !c.Trained.Better && r.Candidate != nil && r.Stopped == "" { // withdraws the proposal
			tx.Emit(&domain.LearningChanged{LearningKey: c.LearningKey})
		}
		r.Latest = c.Trained
		r.Candidate = c.Candidate
	}

	tx.Put(learningKey(c.LearningKey), &r)
	return struct{}{}, nil
}

// Learning returns a record, with the default settings if none is stored.
func (c Client) Learning(ctx context.Context, k domain.LearningKey) (LearningRecord, error) {
	return system.Query[LearningRecord](ctx, c.sys, Name, 0, opLearning, &k)
}

// ChangeLearning changes a record.
func (c Client) ChangeLearning(ctx context.Context, cmd ChangeLearning) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opChangeLearning, &cmd)
	return domain.Wrap("control.ChangeLearning", err)
}
