package integrations

import (
	"encoding/hex"
	"errors"
	"log/slog"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// defaultOverlap is how long the old secret stays valid after a rotation, unless the request sets a time.
const defaultOverlap = 24 * time.Hour

func keyOf(c *edge.Call, k *domain.APIKey, text string) *api.Key {
	out := &api.Key{
		ID:        k.ID,
		Name:      k.Name,
		Scopes:    k.Scopes.Names(),
		Space:     k.Space,
		Start:     k.Start,
		Key:       text,
		CreatedAt: k.CreatedAt.UTC(),
		CreatedBy: k.CreatedBy,
		ExpiresAt: k.ExpiresAt.UTC(),
		UsedAt:    k.UsedAt.UTC(),
		Custody:   c.Custody(k.Space, k.Custody),
	}
	if hasPrevious(k, c.At) {
		out.FormerEndsAt = k.FormerEnd.UTC()
	}
	return out
}

// hasPrevious reports whether the secret before a key's last rotation is still valid.
func hasPrevious(k *domain.APIKey, at time.Time) bool {
	return !k.Former.IsZero() && at.Before(k.FormerEnd) && !k.Over(at)
}

// keys returns the API keys of the spaces that the caller operates, oldest first.
func (g *Handlers) keys(c *edge.Call) ([]domain.APIKey, error) {
	operated, err := c.SelectedSpaces(edge.Operator)
	if err != nil {
		return nil, err
	}
	all, err := g.Services.Programs.APIKeys(c.Context())
	return slices.DeleteFunc(all, func(k domain.APIKey) bool { return !operated.Has(k.Space) }), err
}

// ListKeys lists the API keys of the spaces that the caller operates.
func (g *Handlers) ListKeys(c *edge.Call) error {
	keys, err := g.keys(c)
	if err != nil {
		return domain.Wrap("gateway.listKeys", err)
	}
	out := api.List[*api.Key]{Items: make([]*api.Key, len(keys))}
	for i := range keys {
		out.Items[i] = keyOf(c, &keys[i], "")
	}
	return c.Reply(200, out)
}

// CreateKey creates an API key. Its secret appears only in this response.
func (g *Handlers) CreateKey(c *edge.Call) error {
	var in api.NewKey
	if err := c.JSON(&in); err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	k, text, err := g.createKey(c, meta, in)
	if err != nil {
		return err
	}
	return c.Reply(201, keyOf(c, &k, text))
}

// createKey creates an API key, and the account that owns the content posted with it.
func (g *Handlers) createKey(c *edge.Call, meta domain.Meta, in api.NewKey) (k domain.APIKey, text string,
	err error) {
	const op = "gateway.createKey"
	if k, err = g.keyFrom(c, &in); err != nil {
		return k, "", err
	}
	email := hex.EncodeToString(meta.ID[:]) + "@key.invalid"
	id, err := g.Services.Users.UserID(c.Context(), email, c.At)
	if err != nil {
		return k, "", domain.Wrap(op, err)
	}
	u, err := g.Services.Users.SignUp(domain.WithoutAudit(c.Context()),
		domain.SignUp{Meta: meta, ID: id, Email: email, Name: in.Name, Roles: domain.RoleUser})
	if err != nil {
		return k, "", domain.Wrap(op, err)
	}
	text = g.keyText(meta)
	k.ID = u.ID
	k.Start = domain.KeyStart(text)
	k.Hash, _ = domain.HashKey(text)
	k, err = g.Services.Programs.CreateKey(c.Context(), domain.CreateKey{Meta: meta, By: c.Caller.Principal(), Key: k})
	if err != nil {
		return k, "", domain.Wrap(op, err)
	}
	g.Audit(c, slog.LevelWarn, "key created", k.ID, slog.String("by", c.Caller.User.String()),
		slog.Any("scopes", k.Scopes.Names()))
	return k, text, nil
}

// keyFrom builds an API key from a request, and reports all validation errors at once.
func (g *Handlers) keyFrom(c *edge.Call, in *api.NewKey) (domain.APIKey, error) {
	elsewhere := c.SelectSpace(in.Space)
	k := domain.APIKey{Name: in.Name, Space: c.Slug(), ExpiresAt: in.ExpiresAt}
	scopes, wrong := domain.ParseScopes(in.Scopes)
	k.Scopes = scopes
	var f domain.Fields
	for _, err := range []error{g.account.CheckProgramName(c, in.Name), wrong, elsewhere} {
		var e *domain.Error
		if errors.As(err, &e) && e.Kind == domain.Invalid {
			f = append(f, e.Fields...)
		} else if err != nil {
			return k, err
		}
	}
	if k.Over(c.At) {
		f.Add("expiresAt", "The expiration must be in the future. Omit it for a key that never expires.")
	}
	return k, f.Err()
}

// RotateKey gives an API key a new secret. The old secret stays valid for an overlap period, so that clients can switch
// without downtime.
func (g *Handlers) RotateKey(c *edge.Call) error {
	in := struct {
		Overlap *int `json:"overlapSeconds"`
	}{}
	id, meta, err := c.Command(&in)
	if err != nil {
		return err
	}
	overlap := defaultOverlap
	if in.Overlap != nil {
		overlap = time.Duration(*in.Overlap) * time.Second
	}
	k, text, err := g.rotateKey(c, meta, id, overlap)
	if err != nil {
		return err
	}
	return c.Reply(200, keyOf(c, &k, text))
}

func (g *Handlers) rotateKey(c *edge.Call, meta domain.Meta, id domain.ID,
	overlap time.Duration) (domain.APIKey, string, error) {
	text := g.keyText(meta)
	hash, _ := domain.HashKey(text)
	k, err := g.Services.Programs.RotateKey(c.Context(), domain.RotateKey{
		Meta:    meta,
		By:      c.Caller.Principal(),
		ID:      id,
		Hash:    hash,
		Start:   domain.KeyStart(text),
		Overlap: overlap,
	})
	if err != nil {
		return k, "", domain.Wrap("gateway.rotateKey", err)
	}
	g.Audit(c, slog.LevelWarn, "key rotated", id, slog.String("by", c.Caller.User.String()))
	return k, text, nil
}

// EndKey revokes an API key.
func (g *Handlers) EndKey(c *edge.Call) error {
	id, meta, err := c.Command(nil)
	if err != nil {
		return err
	}
	return c.NoContent(g.revokeKey(c, meta, id))
}

func (g *Handlers) revokeKey(c *edge.Call, meta domain.Meta, id domain.ID) error {
	err := g.Services.Programs.EndKey(c.Context(), domain.EndKey{Meta: meta, By: c.Caller.Principal(), ID: id})
	if err != nil {
		return domain.Wrap("gateway.revokeKey", err)
	}
	g.RoleChanged(id) // closes the key's event streams
	g.Audit(c, slog.LevelWarn, "key ended", id, slog.String("by", c.Caller.User.String()))
	return nil
}
