using System.Collections.Concurrent;
using Massif.Mis.Edge.AccessPoints;

namespace Massif.Mis.Edge.Tests.AccessPoints;

/// <summary>How fast access points are.</summary>
public enum Pace
{
    /// <summary>Each bundle is read before the host comes to it.</summary>
    Ahead,

    /// <summary>Only the first half of each bundle is read.</summary>
    Half,

    /// <summary>No bundle is ever released.</summary>
    Frozen,

    /// <summary>Three threads read as fast as they can.</summary>
    Threads,
}

/// <summary>The access points of production, at a chosen pace.</summary>
internal sealed class TestAccessPoints : IAccessPoints, IDisposable
{
    private readonly Pace _pace;
    private readonly AccessPoint _own = new();
    private readonly BlockingCollection<MessageBundle> _offered = [];
    private readonly Task[] _threads;

    public TestAccessPoints(Pace pace, int bundleMessages)
    {
        (_pace, BundleMessages) = (pace, bundleMessages);
        var threads = pace == Pace.Threads ? 3 : 0;
        _threads = [.. Enumerable.Range(0, threads).Select(_ => Task.Factory.StartNew(Read, TaskCreationOptions.LongRunning))];
    }

    public int BundleMessages { get; }

    /// <summary>Gets the number of bundles that wait for an access point.</summary>
    public int Waiting => _offered.Count;

    public void Offer(MessageBundle bundle)
    {
        if (_pace is Pace.Frozen or Pace.Threads) _offered.Add(bundle);
        else _own.Read(bundle, _pace == Pace.Half ? bundle.Count / 2 : bundle.Count);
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
        foreach (var bundle in _offered.GetConsumingEnumerable()) accessPoint.Read(bundle);
    }
}
