using Massif.Contracts;
using Massif.Mis.Core.Backups;

namespace Massif.Mis.Core.Tests.Backups;

/// <summary>Only a core's own warden sees a request for a key share, and only its response counts (G11).</summary>
public sealed class ShareMailboxTests
{
    private const string Warden = "warden/core1", Stranger = "warden/core2";

    private static readonly ShareTransfer First = new(IsImport: false, "recipient", "first signature");
    private static readonly ShareTransfer Second = First with { Signature = "second signature" };

    private readonly ShareMailbox _mailbox = new(Warden);

    [Fact]
    public async Task Another_client_can_neither_read_the_request_nor_respond()
    {
        var sent = _mailbox.SendAsync(First, default);
        Assert.Null(_mailbox.Peek(Stranger));
        Assert.False(_mailbox.Reply(Stranger, First.Signature, [6]));
        Assert.Equal(First, _mailbox.Peek(Warden));
        Assert.True(_mailbox.Reply(Warden, First.Signature, [1]));
        Assert.False(_mailbox.Reply(Warden, First.Signature, [2]));
        Assert.Equal([1], await sent);
        Assert.Null(_mailbox.Peek(Warden));
    }

    [Fact]
    public async Task A_second_request_is_refused_and_does_not_displace_the_first()
    {
        var sent = _mailbox.SendAsync(First, default);
        var refused = _mailbox.SendAsync(Second, default);
        Assert.True(_mailbox.Reply(Warden, First.Signature, [1]));
        await Assert.ThrowsAsync<IOException>(() => refused);
        Assert.Equal([1], await sent);
    }

    [Fact]
    public async Task A_late_response_to_an_abandoned_request_is_not_taken_for_the_next()
    {
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _mailbox.SendAsync(First, new(canceled: true)));
        var sent = _mailbox.SendAsync(Second, default);
        Assert.False(_mailbox.Reply(Warden, First.Signature, [1]));
        Assert.True(_mailbox.Reply(Warden, Second.Signature, [2]));
        Assert.Equal([2], await sent);
    }
}
