namespace Massif.Cep;

/// <summary>Finds cases by key. Unlike a dictionary, it lets the lookups of a batch overlap their cache misses.</summary>
internal sealed class InstanceIndex
{
    private const int SlotsMin = 16;

    private ProcessInstance?[] _slots = new ProcessInstance?[SlotsMin];
    private int _count;

    public ref ProcessInstance? SlotOf(int hash) => ref _slots[hash & (_slots.Length - 1)];

    public ProcessInstance? Find(ReadOnlySpan<byte> key, int hash)
    {
        var one = SlotOf(hash);
        while (one is not null && (one.Hash != hash || !key.SequenceEqual(one.Key))) one = one.NextInSlot;
        return one;
    }

    public void Add(ProcessInstance one)
    {
        if (++_count > _slots.Length / 2) Resize(4 * _slots.Length);
        Link(one);
    }

    public void Remove(ProcessInstance one)
    {
        ref var link = ref SlotOf(one.Hash);
        while (link != one) link = ref link!.NextInSlot;
        link = one.NextInSlot;
        if (--_count < _slots.Length / (2 * SlotsMin)) Resize(_slots.Length / 2);
    }

    private void Link(ProcessInstance one) => (one.NextInSlot, SlotOf(one.Hash)) = (SlotOf(one.Hash), one);

    private void Resize(int slots)
    {
        var old = _slots;
        _slots = new ProcessInstance?[slots];
        foreach (var first in old)
            for (var next = first; next is { } one; Link(one)) next = one.NextInSlot;
    }
}
