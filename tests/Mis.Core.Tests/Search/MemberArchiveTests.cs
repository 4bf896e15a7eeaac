using System.Collections.Immutable;
using Massif.Contracts;
using Massif.Hosting.Members;
using Massif.Mis.Core.Search;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Core.Tests;

public sealed class MemberArchiveTests
{
    [Fact]
    public async Task An_idle_core_hands_its_events_to_a_member_and_takes_them_back_in_a_drain()
    {
        var directory = Scratch.CreateDirectory("massif-member-").FullName;
        var member = new OneMember(new(Path.Combine(directory, "data")));
        var replica = new FakeReplica("core1").Deliver(1, FakeReplica.Logins(0, 2));
        var keeper = new ArchiveKeeper(
            replica, new(Path.Combine(directory, "core"), 36_500, long.MaxValue), TimeProvider.System, NullLogger.Instance)
        {
            IsColumnar = true,
            Members = member,
        };
        long? Stored() => keeper.WithStoredBytes([new MemberReport("m1") { Mode = "active" }]).First().StoredBytes;
        Assert.Equal(1, Stored());

        using var stop = new CancellationTokenSource();
        var run = keeper.RunAsync(stop.Token);
        await Wait.UntilAsync(() => keeper.Archive?.Range is { MemberBytes: > 0 } range && range.Bytes == range.MemberBytes);
        member.Listed = [new("m1", IsAvailable: true, IsLeaving: true)];
        await Wait.UntilAsync(() => Stored() == 0);
        Assert.Empty(Directory.GetFiles(Path.Combine(directory, "data", "archive")));
        Assert.Equal((2, 0), (keeper.Archive!.Range.Events, keeper.Archive.Range.MemberBytes));
        await stop.CancelAsync();
        await run;
        Directory.Delete(directory, recursive: true);
    }

    private sealed class OneMember(MemberArchive store) : IMembers
    {
        public ImmutableArray<MemberState> Listed { get; set; } = [new("m1", IsAvailable: true)];

        public bool CanRoute => false;

        public bool CanPlace => !Listed[0].IsLeaving;

        public void Configure(ReadOnlyMemory<byte> setup) => throw new NotSupportedException();

        public Task<MemberReply> RouteAsync(ReadOnlyMemory<byte> request, TimeSpan timeout) => throw new NotSupportedException();

        public Task<MemberReply> PlaceAsync(ulong key, ReadOnlyMemory<byte> request, TimeSpan timeout) => AskAsync("m1", request, timeout);

        public async Task<MemberReply> AskAsync(string member, ReadOnlyMemory<byte> request, TimeSpan timeout) =>
            new(member, await store.HandleAsync(request, default));
    }
}
