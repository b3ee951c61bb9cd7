package pdq

// lanes is the number of rows that are filtered together. A running sum waits for its previous addition, so the CPU
// can advance four of them in the time of one.
const lanes = 4

// A band holds consecutive rows.
type band [lanes][]float32

func newBand(width int) (b band) {
	for i := range b {
		b[i] = make([]float32, width)
	}
	return b
}

// downsample applies a box filter to the rows, the columns, the rows and the columns, and samples the result. Rows
// stream through the four passes, and the last pass filters only the sampled columns.
func downsample(width, height int, read func(y int, luma []float32)) *grid {
	var g grid
	if width == gridSize && height == gridSize {
		for y := range g {
			read(y, g[y][:])
		}
		return &g
	}
	in := newBand(width)
	out := newBand(width)
	first := newColumnFilter(width, height)
	second := newColumnFilter(gridSize, height)
	var sampled, row [gridSize]float32
	next := 0 // row of g
	collect := func() {
		for second.ready() {
			second.pop(row[:])
			for ; next < gridSize && samplePosition(next, height) == second.popped-1; next++ {
				g[next] = row
			}
		}
	}
	blurred := newBand(width)
	filled := 0
	for y := 0; y < height; y += lanes {
		rows := min(lanes, height-y)
		for i := range rows {
			read(y+i, in[i])
		}
		filterRows(&in, &out)
		for i := range rows {
			for out[i] = first.push(out[i]); first.ready(); {
				first.pop(blurred[filled])
				filled++
				if filled < lanes && first.popped < height {
					continue
				}
				filterRows(&blurred, &in)
				for _, line := range in[:filled] {
					for x := range sampled {
						sampled[x] = line[samplePosition(x, width)]
					}
					second.push(append(second.spare[:0], sampled[:]...))
					collect()
				}
				filled = 0
			}
		}
	}
	return &g
}

// samplePosition returns the pixel at the center of a grid cell.
func samplePosition(cell, length int) int { return (2*cell + 1) * length / (2 * gridSize) }

// window returns the width of the box filter for an axis. It covers width/2 pixels ahead, and the rest behind.
func window(length int) int { return (length + 2*gridSize - 1) / (2 * gridSize) }

// filterRows applies the box filter along each row. At the edges, it averages fewer pixels.
func filterRows(in, out *band) {
	length := len(in[0])
	width := window(length)
	ahead := width / 2
	var sums [lanes]float32
	for i, row := range in {
		for x, value := range row[:width] {
			sums[i] += value
			if x >= ahead {
				out[i][x-ahead] = sums[i] / float32(x+1)
			}
		}
	}
	slide(in, out, &sums, width)
	for i, row := range in {
		for k := range ahead {
			sums[i] -= row[length-width+k]
			out[i][length-ahead+k] = sums[i] / float32(width-k-1)
		}
	}
}

// slide moves the full window over the rows.
func slide(in, out *band, sums *[lanes]float32, width int) {
	n := len(in[0]) - width
	size := float32(width)
	for i := 0; i < lanes; i += 2 {
		a := sums[i]
		b := sums[i+1]
		enterA := in[i][width:][:n]
		leaveA := in[i][:n]
		outA := out[i][width-width/2:][:n]
		enterB := in[i+1][width:][:n]
		leaveB := in[i+1][:n]
		outB := out[i+1][width-width/2:][:n]
		for x := range enterA {
			a = a + enterA[x] - leaveA[x]
			b = b + enterB[x] - leaveB[x]
			outA[x], outB[x] = a/size, b/size
		}
		sums[i], sums[i+1] = a, b
	}
}

// A columnFilter applies the box filter along each column of the rows that are pushed into it.
type columnFilter struct {
	sums           []float32
	rows           [][]float32 // a ring of the window's rows, and of the row that leaves it
	spare          []float32   // a row that is no longer used
	height, width  int         // of the image and of the window
	pushed, popped int
}

func newColumnFilter(columns, height int) *columnFilter {
	f := &columnFilter{
		sums:   make([]float32, columns),
		spare:  make([]float32, columns),
		height: height,
		width:  window(height),
	}
	for range f.width + 1 {
		f.rows = append(f.rows, make([]float32, columns))
	}
	return f
}

// push takes ownership of a row, and returns another one for the caller to use. The caller then pops all ready rows.
func (f *columnFilter) push(row []float32) []float32 {
	slot := &f.rows[f.pushed%len(f.rows)]
	f.spare, *slot = *slot, row
	f.pushed++
	if !f.ready() {
		for x, value := range row {
			f.sums[x] += value
		}
	}
	return f.spare
}

func (f *columnFilter) ready() bool {
	return f.popped < f.height && (f.pushed == f.height || f.popped+f.width/2 < f.pushed)
}

// pop writes the next filtered row.
func (f *columnFilter) pop(out []float32) {
	entering := f.popped + f.width/2
	leaving := entering - f.width
	f.popped++
	size := float32(min(entering, f.height-1) - max(leaving, -1))
	// Until the window is full, the row that leaves it is an unused slot of the ring, which holds zeros.
	sums := f.sums[:len(out)]
	leave := f.rows[(leaving+len(f.rows))%len(f.rows)][:len(out)]
	if entering >= f.height {
		for x := range out {
			sums[x] -= leave[x]
			out[x] = sums[x] / size
		}
		return
	}
	enter := f.rows[entering%len(f.rows)][:len(out)]
	for x := range out {
		sum := sums[x] + enter[x] - leave[x]
		sums[x], out[x] = sum, sum/size
	}
}
