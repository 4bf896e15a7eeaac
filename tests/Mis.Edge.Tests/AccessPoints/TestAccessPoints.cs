using System.Collections.Concurrent;
using Massif.Mis.Edge.AccessPoints;

namespace Massif.Mis.Edge.Tests.AccessPoints;

/// <summary>How fast access points are.</summary>
public enum Pace
{
    /// <summary>Each block is read before the host comes to it.</summary>
    Ahead,

    /// <summary>Only the first half of each block is read.</summary>
    Half,

    /// <summary>No block is ever released.</summary>
    Frozen,

    /// <summary>Three threads read as fast as they can.</summary>
    Threads,
}

/// <summary>The access points of production, at a chosen pace.</summary>
internal sealed class TestAccessPoints : IAccessPoints, IDisposable
{
    private readonly Pace _pace;
    private readonly AccessPoint _own = new();
    private readonly BlockingCollection<MessageBlock> _offered = [];
    private readonly Task[] _threads;

    public TestAccessPoints(Pace pace, int blockMessages)
    {
        (_pace, BlockMessages) = (pace, blockMessages);
        var threads = pace == Pace.Threads ? 3 : 0;
        _threads = [.. Enumerable.Range(0, threads).Select(_ => Task.Factory.StartNew(Read, TaskCreationOptions.LongRunning))];
    }

    public int BlockMessages { get; }

    /// <summary>Gets the number of blocks that wait for an access point.</summary>
    public int Waiting => _offered.Count;

    public void Offer(MessageBlock block)
    {
        if (_pace is Pace.Frozen or Pace.Threads) _offered.Add(block);
        else _own.Read(block, _pace == Pace.Half ? block.Count / 2 : block.Count);
    }

    public void Dispose()
    {
        _offered.CompleteAdding();
        Assert.True(Task.WaitAll(_threads, Wait.Hang));
        _offered.Dispose();
    }

    private void Read()
    {
        var accessPoint = new AccessPoint();
        foreach (var block in _offered.GetConsumingEnumerable()) accessPoint.Read(block);
    }
}
