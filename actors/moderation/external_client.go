package moderation

import (
	"cmp"
	"context"
	"sync"

	"ticketing/domain"
	"ticketing/runtime/system"
)

// imageFactBytes is about the encoded size of an image's hashes.
const imageFactBytes = 512

// Judge implements domain.ModerationService.
func (c Client) Judge(ctx context.Context, m domain.Meta, texts []domain.JudgeText) ([]domain.Verdict, error) {
	if len(texts) == 1 {
		return c.judgeOnShard(ctx, m, texts)
	}

	shards := len(c.sys.Shards(Name))
	parts := make([][]domain.JudgeText, shards)
	homes := make([]int, len(texts))
	for i := range texts {
		homes[i] = texts[i].Text.Author().ID.Slot().Shard(shards)
		parts[homes[i]] = append(parts[homes[i]], texts[i])
	}

	decided := make([][]domain.Verdict, shards)
	errs := make([]error, shards)
	var wg sync.WaitGroup
	for i := range parts {
		wg.Go(func() { decided[i], errs[i] = c.judgeOnShard(ctx, m, parts[i]) })
	}

	wg.Wait()
	if err := cmp.Or(errs...); err != nil {
		return nil, err
	}

	all := make([]domain.Verdict, len(texts))
	for i, home := range homes {
		all[i] = decided[home][0]
		decided[home] = decided[home][1:]
	}
	return all, nil
}

// judgeOnShard sends texts that belong to one shard, in as many commands as the limits require. Only the first command
// has the ID in m.
func (c Client) judgeOnShard(ctx context.Context, m domain.Meta,
	texts []domain.JudgeText) (all []domain.Verdict, err error) {
	for len(texts) > 0 {
		n := 0
		for size := 0; n < min(len(texts), maxCommandTexts) && size < maxCommandBytes; n++ {
			size += len(texts[n].Text.Text) + len(texts[n].Text.ParentText) + len(texts[n].Text.Link)
			size += len(texts[n].Source) + texts[n].Context.Size()
			for _, image := range texts[n].Text.Images.All() {
				size += imageFactBytes + len(image.Alt)
			}
		}
		cmd := &judgeTexts{m, texts[:n]}
		slot := texts[0].Text.Author().ID.Slot()
		some, _, err := system.Command[[]domain.Verdict](ctx, c.sys, Name, slot, opJudgeTexts, cmd)
		if err != nil {
			return nil, err
		}
		if all == nil && len(some) == len(texts) {
			return some, nil
		}
		all = append(all, some...)
		texts = texts[min(len(some), n):]
		m = domain.Meta{At: m.At}
	}
	return all, nil
}
