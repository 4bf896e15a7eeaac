using Massif.Contracts;

namespace Massif.Mis.Core.Backups;

/// <summary>Holds one request for a key share until the core's warden has responded. Wardens accept no connections.</summary>
/// <param name="warden">The name of the warden as a client of the API.</param>
public sealed class ShareMailbox(string warden)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(8);

    private Letter? _waiting;

    /// <summary>Returns the waiting request, if the client is the warden.</summary>
    public ShareTransfer? Peek(string client) => client == warden ? Volatile.Read(ref _waiting)?.Request : null;

    /// <summary>Delivers a response. Returns false unless it is the warden's response to the waiting request.</summary>
    public bool Reply(string client, string signature, byte[] response) =>
        client == warden && Volatile.Read(ref _waiting) is { } letter && letter.Request.Signature == signature
        && letter.Response.TrySetResult(response);

    /// <summary>Waits for the warden's response to a request.</summary>
    /// <exception cref="IOException">Another request waits, or the warden does not respond.</exception>
    public async Task<byte[]> SendAsync(ShareTransfer request, CancellationToken cancel)
    {
        var letter = new Letter(request, new(TaskCreationOptions.RunContinuationsAsynchronously));
        if (Interlocked.CompareExchange(ref _waiting, letter, null) is not null)
            throw new IOException("another request waits for the warden; try again");
        try
        {
            return await letter.Response.Task.WaitAsync(Timeout, cancel);
        }
        catch (TimeoutException)
        {
            throw new IOException("the warden did not respond; it must be running, in version 0.3.0 or later");
        }
        finally
        {
            Volatile.Write(ref _waiting, null);
        }
    }

    private sealed record Letter(ShareTransfer Request, TaskCompletionSource<byte[]> Response);
}
