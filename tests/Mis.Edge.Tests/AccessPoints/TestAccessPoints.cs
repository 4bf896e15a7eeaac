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

    /// <summary>A bundle is read only when the host waits for it.</summary>
    Awaited,

    /// <summary>Like <see cref="Ahead"/>, and the probes run as far ahead of the host as they may.</summary>
    Probed,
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

    public bool AreAwaited => _pace is Pace.Awaited or Pace.Probed;

    /// <summary>Gets the number of bundles on which they have run the probes.</summary>
    public int Probed { get; private set; }

    public void Await(MessageBundle bundle) => _own.Read(bundle);

    public void OfferProbes(BundleProbes probes)
    {
        while (_pace == Pace.Probed && probes.RunNext() is not null) Probed++;
    }

    public void AwaitProbes(MessageBundle bundle)
    {
    }

    public void Offer(MessageBundle bundle)
    {
        if (_pace == Pace.Awaited) return;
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
