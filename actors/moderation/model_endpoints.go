package moderation

import (
	"cmp"
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
)

// External models are a second stage behind the rules. Shard 0 stores the endpoints (this file), and every shard has a
// copy of their routing settings (model_routes.go). A shard queues a request in the same entry as the rules' decision
// (model_queue.go). Package node/models makes the call, and the shard then appends a decision (model_answer.go).

const (
	tableModelEndpoint = 'I' // slot 0, name → StoredModelEndpoint
	tableModelStatus   = 'J' // slot 0, name → domain.ModelStatus
	tableModelVersion  = 'K' // slot 0 → the number of changes to the endpoints
	tableModelRoutes   = 'L' // slot 0 of every shard → modelRoutes
	tableModelChanges  = 'N' // slot 0 of every shard → see modelIndex.changes
	tableModelQueue    = 'Q' // decision id → ModelRequest
)

func (s *service) modelHandlers() []shard.Handler {
	return []shard.Handler{
		shard.Query(opModelConfig, modelConfig),
		shard.Command(opSaveModel, saveModel),
		shard.Command(opDeleteModel, deleteModel),
		shard.Command(opReserveModelCall, reserveModelCall),
		shard.Command(opReportModelUsage, reportModelUsage),
		shard.Command(opTakeModelRoutes, s.takeModelRoutes),
		shard.Query(opPollModelQueue, s.pollModelQueue),
		shard.Query(opModelInput, s.modelInput),
		shard.Command(opFinishModelRequests, s.finishModelRequests),
		shard.Query(opReviewedDecisions, reviewedDecisions),
		shard.Command(opRecountCheck, recountCheck),
	}
}

func modelEndpointKey(name string) shard.Key { return shard.KeyAt(tableModelEndpoint, 0, []byte(name)) }
func modelStatusKey(name string) shard.Key   { return shard.KeyAt(tableModelStatus, 0, []byte(name)) }
func modelVersionKey() shard.Key             { return shard.KeyAt(tableModelVersion, 0) }

// A StoredModelEndpoint is an endpoint with its encrypted API key.
type StoredModelEndpoint struct {
	domain.ModelEndpoint `cbor:"1,keyasint"`
	SealedSecret         []byte `cbor:"2,keyasint,omitempty"`
}

// ModelConfig is all endpoints by name, the local ones last. Version is 0 if there has never been one.
type ModelConfig struct {
	Version   uint64                `cbor:"1,keyasint,omitempty"`
	Epoch     uint64                `cbor:"2,keyasint,omitempty"`
	Endpoints []StoredModelEndpoint `cbor:"3,keyasint,omitempty"`
}

// Endpoint returns the endpoint with a name, or nil.
func (c *ModelConfig) Endpoint(name string) *StoredModelEndpoint {
	for i := range c.Endpoints {
		if c.Endpoints[i].Name == name {
			return &c.Endpoints[i]
		}
	}
	return nil
}

func modelConfig(v *shard.View, _ *struct{}) (c ModelConfig, err error) {
	c.Epoch = v.Epoch()
	if !v.Get(modelVersionKey(), &c.Version) {
		return c, nil
	}

	var local []StoredModelEndpoint
	v.Scan(modelEndpointKey(""), func(_ shard.Key, decode func(any)) bool {
		var e StoredModelEndpoint
		decode(&e)
		e.Status = modelStatus(v, e.Name)
		if e.Format == domain.ModelFormatLocal {
			local = append(local, e)
		} else {
			c.Endpoints = append(c.Endpoints, e)
		}
		return true
	})
	// An external endpoint keeps the content that its operator has chosen for it when the local model is turned on.
	c.Endpoints = append(c.Endpoints, local...)
	return c, nil
}

func modelStatus(v *shard.View, name string) (s domain.ModelStatus) {
	v.Get(modelStatusKey(name), &s)
	if today := v.Now().Truncate(24 * time.Hour); today.After(s.Day) {
		s.Day = today
		s.CallsToday = 0
	}
	return s
}

// SaveModel stores an endpoint whose settings the caller has validated.
type SaveModel struct {
	domain.Meta `cbor:"1,keyasint"`
	By          domain.Principal    `cbor:"2,keyasint"`
	Endpoint    StoredModelEndpoint `cbor:"3,keyasint"`
	New         bool                `cbor:"4,keyasint,omitempty"`
	IfMatch     uint64              `cbor:"5,keyasint,omitempty"`
}

var errNoModelEndpoint = domain.Errorf(domain.NotFound, "Model endpoint not found.")

// beginModelChange checks that a change is allowed, and returns the configuration with its new version.
func beginModelChange(tx *shard.Tx, by domain.Principal) (c ModelConfig, err error) {
	if !by.Roles.Has(domain.RoleOperator) || by.Space != "" {
		return c, domain.Errorf(domain.Forbidden, "Only an operator can change model endpoints.")
	}
	c, err = modelConfig(&tx.View, nil)
	c.Version++
	tx.Put(modelVersionKey(), c.Version)
	return c, err
}

func saveModel(tx *shard.Tx, c *SaveModel) (domain.ModelEndpoint, error) {
	e := c.Endpoint
	config, err := beginModelChange(tx, c.By)
	switch old := config.Endpoint(e.Name); {
	case err != nil:
	case c.New && old != nil:
		err = domain.Errorf(domain.Conflict, "A model endpoint named %s already exists.", e.Name)
	case c.New && len(config.Endpoints) >= domain.MaxModelEndpoints:
		err = domain.Errorf(domain.Conflict, "The limit of %d model endpoints has been reached. Delete one first.",
			domain.MaxModelEndpoints)
	case !c.New && old == nil:
		err = errNoModelEndpoint
	case !c.New && c.IfMatch != domain.AnyMatch && c.IfMatch != old.Version:
		err = domain.Errorf(domain.Precondition, "Someone else has changed this endpoint since you loaded it.")
	}

	if err != nil {
		return domain.ModelEndpoint{}, err
	}

	e.Version = config.Version
	e.ChangedAt = tx.At()
	e.HasSecret = len(e.SealedSecret) > 0
	e.Status = domain.ModelStatus{} // it has a row of its own
	tx.Put(modelEndpointKey(e.Name), &e)
	e.Status = modelStatus(&tx.View, e.Name)
	e.Status.CircuitOpen = false
	tx.Put(modelStatusKey(e.Name), &e.Status)
	return e.ModelEndpoint, nil
}

type deleteModelCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	By          domain.Principal `cbor:"2,keyasint"`
	Name        string           `cbor:"3,keyasint"`
}

func deleteModel(tx *shard.Tx, c *deleteModelCommand) (struct{}, error) {
	config, err := beginModelChange(tx, c.By)
	if err == nil && config.Endpoint(c.Name) == nil {
		err = errNoModelEndpoint
	}
	tx.Delete(modelEndpointKey(c.Name))
	tx.Delete(modelStatusKey(c.Name))
	return struct{}{}, err
}

type reserveCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Name        string `cbor:"2,keyasint"`
	Version     uint64 `cbor:"3,keyasint"`
	Keep        int    `cbor:"4,keyasint,omitempty"`
}

func reserveModelCall(tx *shard.Tx, c *reserveCommand) (granted bool, err error) {
	var e StoredModelEndpoint
	if !tx.Get(modelEndpointKey(c.Name), &e) || e.Version != c.Version {
		return false, domain.Errorf(domain.Conflict, "The endpoint has just changed. Try again.")
	}
	status := modelStatus(&tx.View, c.Name)
	if status.CallsToday+c.Keep >= e.DailyBudget {
		return false, nil
	}
	status.CallsToday++
	tx.Put(modelStatusKey(c.Name), &status)
	return true, nil
}

type usageCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Name        string             `cbor:"2,keyasint"`
	Usage       domain.ModelStatus `cbor:"3,keyasint"`
}

func reportModelUsage(tx *shard.Tx, c *usageCommand) (struct{}, error) {
	if !tx.Has(modelEndpointKey(c.Name)) {
		return struct{}{}, nil
	}

	s := modelStatus(&tx.View, c.Name)
	u := &c.Usage
	s.Queued = u.Queued
	s.CircuitOpen = u.CircuitOpen
	s.LastAnswer = cmp.Or(u.LastAnswer, s.LastAnswer)
	s.CallsToday = max(s.CallsToday+u.CallsToday, 0)
	if u.LastError != "" {
		s.LastError = u.LastError
		s.LastErrorAt = u.LastErrorAt
	}
	if s.Results == nil {
		s.Results = map[string]uint64{}
	}
	for result, n := range u.Results {
		s.Results[result] += n
	}

	tx.Put(modelStatusKey(c.Name), &s)
	return struct{}{}, nil
}

// RestoreValue returns a value of the state as it is restored from a backup; keep is false if it is left out. External
// endpoints are disabled, so that a copy of a site neither sends content nor spends the budget a second time. Without
// the cluster's keys, their API keys cannot be decrypted and are dropped.
func RestoreValue(k shard.Key, value []byte, clusterKeys []byte) (restored []byte, keep bool, err error) {
	if k.Table() != tableModelEndpoint {
		return value, k.Table() != tableModelRoutes && k.Table() != tableModelChanges && !omitOnRestore(k), nil
	}
	var e StoredModelEndpoint
	if err := wire.Unmarshal(value, &e); err != nil {
		return nil, false, err
	}
	e.Enabled = e.Enabled && e.Format == domain.ModelFormatLocal
	if clusterKeys == nil && e.HasSecret {
		e.SealedSecret = nil
		e.HasSecret = false
		e.NeedsSecret = true
	}
	return wire.Marshal(&e), true, nil
}

// ModelConfig returns all endpoints with their status.
func (c Client) ModelConfig(ctx context.Context) (ModelConfig, error) {
	return system.Query[ModelConfig](ctx, c.sys, Name, 0, opModelConfig, &struct{}{})
}

// SaveModel creates or replaces an endpoint. Shards route by it after [Client.TakeModelRoutes].
func (c Client) SaveModel(ctx context.Context, cmd SaveModel) (domain.ModelEndpoint, error) {
	e, _, err := system.Command[domain.ModelEndpoint](ctx, c.sys, Name, 0, opSaveModel, &cmd)
	return e, err
}

// DeleteModel removes an endpoint and its status.
func (c Client) DeleteModel(ctx context.Context, m domain.Meta, by domain.Principal, name string) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opDeleteModel, &deleteModelCommand{m, by, name})
	return err
}

// ReserveModelCall takes one call from an endpoint's daily budget, unless that would leave fewer than keep. It is a
// Conflict if the endpoint has changed since e was read, so no call starts under settings that were already replaced.
func (c Client) ReserveModelCall(ctx context.Context, e *domain.ModelEndpoint, keep int) (bool, error) {
	cmd := &reserveCommand{Name: e.Name, Version: e.Version, Keep: keep}
	granted, _, err := system.Command[bool](ctx, c.sys, Name, 0, opReserveModelCall, cmd)
	return granted, err
}

// ReportModelUsage updates an endpoint's status. usage.Results and usage.CallsToday are added to the totals.
func (c Client) ReportModelUsage(ctx context.Context, name string, usage domain.ModelStatus) error {
	cmd := &usageCommand{Name: name, Usage: usage}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opReportModelUsage, cmd)
	return err
}
