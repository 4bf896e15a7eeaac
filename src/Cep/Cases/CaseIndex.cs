namespace Massif.Cep;

/// <summary>Finds cases by key. Unlike a dictionary, it lets the lookups of a batch overlap their cache misses.</summary>
internal sealed class CaseIndex
{
    private const int SlotsMin = 16;

    private ProcessCase?[] _slots = new ProcessCase?[SlotsMin];
    private int _count;

    public ref ProcessCase? SlotOf(int hash) => ref _slots[hash & (_slots.Length - 1)];

    public ProcessCase? Find(ReadOnlySpan<byte> key, int hash)
    {
        var one = SlotOf(hash);
        while (one is not null && (one.Hash != hash || !key.SequenceEqual(one.Key))) one = one.NextInSlot;
        return one;
    }

    public void Add(ProcessCase one)
    {
        if (++_count > _slots.Length / 2) Resize(4 * _slots.Length);
        Link(one);
    }

    public void Remove(ProcessCase one)
    {
        ref var link = ref SlotOf(one.Hash);
        while (link != one) link = ref link!.NextInSlot;
        link = one.NextInSlot;
        if (--_count < _slots.Length / (2 * SlotsMin)) Resize(_slots.Length / 2);
    }

    private void Link(ProcessCase one) => (one.NextInSlot, SlotOf(one.Hash)) = (SlotOf(one.Hash), one);

    private void Resize(int slots)
    {
        var old = _slots;
        _slots = new ProcessCase?[slots];
        foreach (var first in old)
            for (var next = first; next is { } one; Link(one)) next = one.NextInSlot;
    }
}
