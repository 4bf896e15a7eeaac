using System.Runtime.CompilerServices;

namespace Massif.Events.Shaped;

/// <summary>Some rows of a shape, in groups that are equal in some fields. Equal rows may be in several; groups may be empty.</summary>
/// <remarks>It borrows memory of the table, so groups must be disposed of in the reverse order of their creation.</remarks>
public readonly ref struct RowGroups
{
    private const int MaxRunsPerRow = 4;

    private readonly ShapeRows _shape;
    private readonly Arena.Scope _scope;
    private readonly Projection _projection;
    private readonly ReadOnlySpan<long> _rows, _numbers, _parents, _examples, _sizes;

    /// <summary>Divides listed rows, which are in some groups already. The scope ends with the new groups.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal RowGroups(ShapeRows shape, Arena.Scope scope, ReadOnlySpan<long> rows, ReadOnlySpan<long> parents, int count, FieldSet fields)
    {
        var arena = shape.Table.Temporary;
        _shape = shape;
        _scope = scope;
        _rows = rows;
        _parents = parents;
        _projection = shape.Project(fields);

        Span<long> numbers = arena.Rent(rows.Length);
        parents.CopyTo(numbers);
        Count = shape.Refine(numbers, count, rows, _projection);
        _numbers = numbers;

        Span<long> examples = arena.Rent(Count), sizes = arena.Filled(Count, 0);
        for (var i = 0; i < numbers.Length; i++)
        {
            examples[(int)numbers[i]] = i;
            sizes[(int)numbers[i]]++;
        }

        _examples = examples;
        _sizes = sizes;
    }

    /// <summary>Gets the number of groups, which is at most that of the rows.</summary>
    public int Count { get; }

    /// <summary>Returns the number of rows in a group.</summary>
    public int SizeOf(int group) => (int)_sizes[group];

    /// <summary>Returns one of the rows of a group that is not empty.</summary>
    public int RowOf(int group) => (int)_rows[(int)_examples[group]];

    /// <summary>Returns the group from which <see cref="Divide"/> has made one that is not empty.</summary>
    public int ParentOf(int group) => (int)_parents[(int)_examples[group]];

    /// <summary>Returns an event of such a group with the fields that last divided it. It is valid until the table is used again.</summary>
    public EventView Read(int group) => _projection.Read(RowOf(group));

    /// <summary>Divides the groups by further fields.</summary>
    public RowGroups Divide(FieldSet fields) => new(_shape, _shape.Table.Temporary.Enter(), _rows, _numbers, Count, fields);

    /// <summary>Emits the plain numbers in one field or label, and divides the groups by it with only the other rows.</summary>
    public RowGroups DivideWithoutNumbers(FieldSet field, TakeNumbers take)
    {
        if (FieldColumn.Of(_shape, field)?.AsNumbers() is not { MaxPlaces: >= 0 } column) return Divide(field);
        var (arena, kinds) = (_shape.Table.Temporary, column.MaxPlaces + 1);
        if ((long)Count * kinds > MaxRunsPerRow * _rows.Length) return Divide(field);

        // A counting sort by group and decimal places. The last run has the other rows.
        var scope = arena.Enter();
        var others = Count * kinds;
        Span<long> runs = arena.Rent(_rows.Length), values = arena.Rent(_rows.Length), sorted = arena.Rent(_rows.Length);
        var ends = arena.Filled(others + 2, 0);
        for (var i = 0; i < runs.Length; i++)
        {
            var places = column.Read((int)_rows[i], out values[i]);
            if (places < 0) values[i] = i;
            ends[1 + (int)(runs[i] = places < 0 ? others : (_numbers[i] * kinds) + places)]++;
        }

        for (var run = 1; run < ends.Length; run++) ends[run] += ends[run - 1];
        for (var i = 0; i < runs.Length; i++) sorted[(int)ends[(int)runs[i]]++] = values[i];
        var start = 0;
        for (var run = 0; run < others; start = (int)ends[run++])
            if (ends[run] > start) take(run / kinds, sorted[start..(int)ends[run]], run % kinds);

        var rest = sorted[start..];
        for (var i = 0; i < rest.Length; i++) (runs[i], values[i]) = (_numbers[(int)rest[i]], _rows[(int)rest[i]]);
        return new(_shape, scope, values[..rest.Length], runs[..rest.Length], Count, field);
    }

    /// <summary>Returns the memory to the table.</summary>
    public void Dispose() => _scope.Dispose();
}
