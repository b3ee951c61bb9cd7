package control

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableImport has three kinds of keys:
//
//	'r', import id            → Import
//	'p', import id            → true, while the import is a draft or has a job
//	'f', import id, number(4) → a chunk of the uploaded file
const tableImport = 'T'

// maxImportUploads bounds the stored files, which every node has a copy of.
const maxImportUploads = 4

var _ domain.ImportService = Client{}

func importKey(kind byte, rest ...[]byte) shard.Key {
	return at(tableImport, append([][]byte{{kind}}, rest...)...)
}

type startImport struct {
	domain.Meta `cbor:"1,keyasint"`
	Import      domain.Import `cbor:"2,keyasint"`
}

type importQuery struct {
	ID      domain.ID `cbor:"1,keyasint,omitzero"`
	Pending bool      `cbor:"2,keyasint,omitempty"`
	Chunk   uint32    `cbor:"3,keyasint,omitempty"`
}

type putImportChunk struct {
	domain.Meta `cbor:"1,keyasint"`
	ID          domain.ID `cbor:"2,keyasint"`
	Chunk       uint32    `cbor:"3,keyasint"`
	Bytes       []byte    `cbor:"4,keyasint"`
}

func importHandlers() []shard.Handler {
	return []shard.Handler{
		shard.Command(opStartImport, recordImport),
		shard.Command(opChangeImport, changeImport),
		shard.Query(opImport, findImport),
		shard.Query(opImports, listImports),
		shard.Command(opPutImportChunk, storeImportChunk),
		shard.Query(opImportChunk, readImportChunk),
	}
}

func recordImport(tx *shard.Tx, c *startImport) (domain.Import, error) {
	im := c.Import
	all := allImports(&tx.View)
	uploads := 0
	im.State = domain.ImportRunning
	im.CreatedAt = tx.At()
	for _, other := range all {
		if other.Size > 0 && (other.State.Draft() || other.State == domain.ImportRunning) {
			uploads++
		} else if other.State == domain.ImportRunning && im.Size == 0 && other.By == im.By && other.Name == im.Name &&
			other.Format == im.Format && other.Space == im.Space && other.Source == im.Source {
			im = other
		}
	}

	if im.Size == 0 {
		if err := checkNoUndo(&tx.View); err != nil {
			return domain.Import{}, err
		}
	} else {
		im.State = domain.ImportUploading
		if uploads >= maxImportUploads {
			return domain.Import{}, domain.Errorf(domain.Conflict,
				"%d uploads are already waiting. Import or discard one of them first.", uploads)
		}
	}

	saveImport(tx, &im)
	return im, nil
}

// saveImport also maintains the index of pending imports, and deletes the file once it is no longer needed.
func saveImport(tx *shard.Tx, im *domain.Import) {
	im.UpdatedAt = tx.At()
	tx.Put(importKey('r', im.ID[:]), im)
	if im.State.Draft() || im.HasJob() {
		tx.Put(importKey('p', im.ID[:]), true)
	} else {
		tx.Delete(importKey('p', im.ID[:]))
	}
	if !im.State.Draft() && im.State != domain.ImportRunning {
		deleteImportFile(tx, im)
	}
}

func deleteImport(tx *shard.Tx, im *domain.Import) {
	tx.Delete(importKey('r', im.ID[:]))
	tx.Delete(importKey('p', im.ID[:]))
	deleteImportFile(tx, im)
}

func deleteImportFile(tx *shard.Tx, im *domain.Import) {
	for n := 0; n*chunkSize < im.Size; n++ {
		tx.Delete(importKey('f', im.ID[:], number(uint32(n))))
	}
}

func findImport(v *shard.View, q *importQuery) (im domain.Import, err error) {
	if !v.Get(importKey('r', q.ID[:]), &im) {
		err = domain.Errorf(domain.NotFound, "Import not found.")
	}
	return im, err
}

func allImports(v *shard.View) []domain.Import     { return indexedImports(v, 'r') }
func pendingImports(v *shard.View) []domain.Import { return indexedImports(v, 'p') }

// indexedImports returns the imports that have a key of a kind, newest first.
func indexedImports(v *shard.View, kind byte) (all []domain.Import) {
	v.Scan(importKey(kind), func(k shard.Key, _ func(any)) bool {
		var im domain.Import
		v.Get(importKey('r', k[len(k)-len(im.ID):]), &im)
		im.Options = nil
		im.Report = nil
		all = append(all, im)
		return true
	})
	slices.Reverse(all)
	return all
}

func listImports(v *shard.View, q *importQuery) ([]domain.Import, error) {
	if q.Pending {
		return pendingImports(v), nil
	}
	return allImports(v), nil
}

func storeImportChunk(tx *shard.Tx, c *putImportChunk) (struct{}, error) {
	im, err := findImport(&tx.View, &importQuery{ID: c.ID})
	if err == nil && im.State == domain.ImportUploading {
		tx.Put(importKey('f', c.ID[:], number(c.Chunk)), c.Bytes)
	}
	return struct{}{}, err
}

func readImportChunk(v *shard.View, q *importQuery) (chunk []byte, err error) {
	if !v.Get(importKey('f', q.ID[:], number(q.Chunk)), &chunk) {
		err = domain.Errorf(domain.NotFound, "The uploaded file is incomplete. Upload it again.")
	}
	return chunk, err
}

// StartImport implements domain.ImportService.
func (c Client) StartImport(ctx context.Context, m domain.Meta, record domain.Import,
	file []byte) (domain.Import, error) {
	record.Size = len(file)
	im, _, err := system.Command[domain.Import](ctx, c.sys, Name, 0, opStartImport, &startImport{m, record})
	for n := 0; n*chunkSize < len(file) && err == nil; n++ {
		cmd := &putImportChunk{ID: im.ID, Chunk: uint32(n), Bytes: file[n*chunkSize : min(len(file), (n+1)*chunkSize)]}
		_, _, err = system.Command[struct{}](ctx, c.sys, Name, 0, opPutImportChunk, cmd)
	}
	return im, err
}

// ChangeImport implements domain.ImportService.
func (c Client) ChangeImport(ctx context.Context, cmd domain.ChangeImport) (domain.Import, error) {
	im, _, err := system.Command[domain.Import](ctx, c.sys, Name, 0, opChangeImport, &cmd)
	return im, err
}

// Import implements domain.ImportService.
func (c Client) Import(ctx context.Context, id domain.ID) (domain.Import, error) {
	return system.Query[domain.Import](ctx, c.sys, Name, 0, opImport, &importQuery{ID: id})
}

// Imports implements domain.ImportService.
func (c Client) Imports(ctx context.Context, pending bool) ([]domain.Import, error) {
	return system.Query[[]domain.Import](ctx, c.sys, Name, 0, opImports, &importQuery{Pending: pending})
}

// ImportFile implements domain.ImportService.
func (c Client) ImportFile(ctx context.Context, id domain.ID) ([]byte, error) {
	im, err := c.Import(ctx, id)
	file := make([]byte, 0, im.Size)
	for n := uint32(0); len(file) < im.Size && err == nil; n++ {
		var chunk []byte
		chunk, err = system.Query[[]byte](ctx, c.sys, Name, 0, opImportChunk, &importQuery{ID: id, Chunk: n})
		file = append(file, chunk...)
	}
	return file, err
}
