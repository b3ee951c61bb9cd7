package gateway

import (
	"bytes"
	"context"
	"crypto/ed25519"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// memoryKeys stores API keys.
type memoryKeys struct {
	edge.Programs
	*memory
}

func (m memoryKeys) APIKeys(context.Context) ([]domain.APIKey, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return append([]domain.APIKey{}, m.keys...), nil
}

func (m memoryKeys) CreateKey(_ context.Context, c domain.CreateKey) (domain.APIKey, error) {
	c.Meta.ID[0]++ // the users service has already seen this command ID
	return once(m.memory, c.Meta, func() (domain.APIKey, error) {
		c.Key.CreatedAt, c.Key.CreatedBy = c.At, c.By.ID
		m.keys = append(m.keys, c.Key)
		return c.Key, nil
	})
}

// find returns the index of a key. held: mu
func (m memoryKeys) find(id domain.ID) (int, error) {
	for i := range m.keys {
		if m.keys[i].ID == id {
			return i, nil
		}
	}
	return 0, edge.NotFound()
}

func (m memoryKeys) RotateKey(_ context.Context, c domain.RotateKey) (domain.APIKey, error) {
	return once(m.memory, c.Meta, func() (domain.APIKey, error) {
		i, err := m.find(c.ID)
		if err != nil {
			return domain.APIKey{}, err
		}
		k := &m.keys[i]
		k.Former, k.FormerEnd, k.Hash, k.Start = k.Hash, c.At.Add(c.Overlap), c.Hash, c.Start
		return *k, nil
	})
}

func (m memoryKeys) EndKey(_ context.Context, c domain.EndKey) error {
	_, err := once(m.memory, c.Meta, func() (struct{}, error) {
		i, err := m.find(c.ID)
		if err == nil {
			m.keys = append(m.keys[:i:i], m.keys[i+1:]...)
		}
		return struct{}{}, err
	})
	return err
}

func (m memoryKeys) KeyOf(_ context.Context, text domain.Digest) (domain.APIKey, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, k := range m.keys {
		if k.Opens(text, m.now()) {
			return k, nil
		}
	}
	return domain.APIKey{}, edge.NotFound()
}

// keyring has the current signing key and the previous one.
type keyring struct {
	edge.Keys
	kid  string
	keys map[string]ed25519.PrivateKey
}

func newKeyring() *keyring {
	k := &keyring{kid: "k2", keys: map[string]ed25519.PrivateKey{}}
	for _, kid := range []string{"k1", "k2"} {
		k.keys[kid] = ed25519.NewKeyFromSeed(bytes.Repeat([]byte(kid), ed25519.SeedSize/2))
	}
	return k
}

func (k *keyring) Signing() (string, ed25519.PrivateKey) { return k.kid, k.keys[k.kid] }

func (k *keyring) Verifying(kid string) (ed25519.PublicKey, bool) {
	key, ok := k.keys[kid]
	if !ok {
		return nil, false
	}
	return key.Public().(ed25519.PublicKey), true
}

func (k *keyring) Secret() []byte { return bytes.Repeat([]byte{7}, 32) }

func (k *keyring) Published() []edge.PublicKey {
	return []edge.PublicKey{{Kid: "k2", Key: k.keys["k2"].Public().(ed25519.PublicKey)},
		{Kid: "k1", Key: k.keys["k1"].Public().(ed25519.PublicKey)}}
}

func (k *keyring) Rotate(context.Context, domain.Principal, domain.Meta) (string, error) {
	k.kid = "k1"
	return k.kid, nil
}
