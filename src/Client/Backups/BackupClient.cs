using System.Net;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>The response of one core to a request of <see cref="BackupApi"/>.</summary>
/// <param name="Bytes">Its body; null on failure.</param>
/// <param name="Error">Why it failed.</param>
/// <param name="Status">The status of an error response; null if there was none.</param>
public sealed record BackupResponse(byte[]? Bytes, string? Error, HttpStatusCode? Status)
{
    /// <summary>Gets whether the same request may succeed later.</summary>
    public bool IsTransient => Bytes is null && Status is null or HttpStatusCode.ServiceUnavailable;

    /// <summary>Returns the body as JSON; null if it is something else.</summary>
    public T? As<T>()
        where T : class => Bytes is null ? null : ApiJson.TryRead<T>(Bytes);
}

/// <summary>Sends the requests of <see cref="BackupApi"/> to individual cores. Nothing that it returns is verified.</summary>
/// <param name="client">The connections to the cores.</param>
public sealed class BackupClient(VotingClient client)
{
    private static readonly TimeSpan LongTransfer = TimeSpan.FromMinutes(2);

    /// <summary>Sends a request without a body.</summary>
    public async Task<BackupResponse> GetAsync(string core, string path, CancellationToken cancel) =>
        Of(await Find(core).GetBytesAsync(path, cancel));

    /// <summary>Sends a body.</summary>
    public async Task<BackupResponse> PostAsync(string core, string path, ReadOnlyMemory<byte> body, CancellationToken cancel) =>
        Of(await Find(core).PostBytesAsync(path, body, LongTransfer, cancel));

    /// <summary>Downloads a snapshot of a known length; null if the core does not send it in time.</summary>
    public async Task<byte[]?> GetStateAsync(string core, SignedSnapshot snapshot, CancellationToken cancel)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        timeout.CancelAfter(LongTransfer);
        try
        {
            using var response = await Find(core).OpenStreamAsync(BackupApi.State.PathFor(new(snapshot.State)), timeout.Token);
            var state = new byte[snapshot.Bytes];
            await (await response.Content.ReadAsStreamAsync(timeout.Token)).ReadExactlyAsync(state, timeout.Token);
            return state;
        }
        catch (Exception error) when (error is HttpRequestException or IOException or OperationCanceledException
            && !cancel.IsCancellationRequested)
        {
            return null;
        }
    }

    private static BackupResponse Of(BinaryResponse response) => new(response.Bytes, response.Error, response.ErrorStatus);

    private ReplicaConnection Find(string core) => client.Connections.Single(one => one.Address.Id == core);
}
