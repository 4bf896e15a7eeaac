using System.Collections.Immutable;
using Massif.Hosting.Members;
using Massif.Mis.Edge.Members;

namespace Massif.Mis.Edge.Tests.Members;

/// <summary>Members that run the worker of production on the thread of the test, and reply when and how the test wants.</summary>
internal sealed class FakeMembers : IMembers
{
    private IMemberWorker? _worker;

    public ImmutableArray<MemberState> Listed { get; set; } = [new("m1", IsAvailable: true)];

    public bool IsReachable { get; set; } = true;

    public bool CanRoute => IsReachable && _worker is not null;

    public bool CanPlace => false;

    /// <summary>Gets the worker for every setup; null to prepare it from the setup.</summary>
    public IMemberWorker? Worker { get; init; }

    /// <summary>Gets or sets what becomes of a correct reply.</summary>
    public Func<byte[], MemberReply> Change { get; set; } = body => new("m1", body);

    /// <summary>Gets or sets whether replies are kept in <see cref="Held"/>.</summary>
    public bool Holds { get; set; }

    /// <summary>Gets the actions that deliver the kept replies, oldest first.</summary>
    public List<Action> Held { get; } = [];

    public int Requests { get; private set; }

    public int Setups { get; private set; }

    public void Configure(ReadOnlyMemory<byte> setup) => (_worker, Setups) = (Worker ?? new ParseWork().Prepare(setup)(), Setups + 1);

    public Task<MemberReply> RouteAsync(ReadOnlyMemory<byte> request, TimeSpan timeout)
    {
        Requests++;
        var reply = Change(_worker!.Process(request).ToArray());
        if (!Holds) return Task.FromResult(reply);
        var later = new TaskCompletionSource<MemberReply>();
        Held.Add(() => later.SetResult(reply));
        return later.Task;
    }

    public void DeliverAll()
    {
        Held.ForEach(deliver => deliver());
        Held.Clear();
    }

    public Task<MemberReply> PlaceAsync(ulong key, ReadOnlyMemory<byte> request, TimeSpan timeout) => throw new NotSupportedException();

    public Task<MemberReply> AskAsync(string member, ReadOnlyMemory<byte> request, TimeSpan timeout) => throw new NotSupportedException();
}
