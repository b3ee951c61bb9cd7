// Package sample is the code that the runner's own tests mutate.
package sample

const limit = 10

type counter[T any] struct{ total int }

func (c *counter[T]) add(_ T, values ...int) {
values:
	for _, value := range values {
		if value > limit {
			continue values
		}
		c.total += value
	}
}

// double assigns to its result with :=, which would declare a new variable in a nested block.
func double(n int) (result int) {
	result, factor := n, 2
	result *= factor
	return
}

func total(counter *counter[string]) int { return counter.total }

func ignorePanic() { _ = recover() }
