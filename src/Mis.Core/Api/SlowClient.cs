using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Api;

/// <summary>A client read nothing for too long.</summary>
internal sealed class ClientTooSlowException : Exception;

/// <summary>Writes to clients that may be slow.</summary>
internal static class SlowClient
{
    private const int PieceBytes = 64 * 1024;

    /// <summary>Writes bytes, and gives up if the client reads nothing for too long.</summary>
    /// <param name="response">The destination.</param>
    /// <param name="bytes">The data.</param>
    /// <param name="timeout">Time limit for each 64 KiB.</param>
    /// <exception cref="ClientTooSlowException">The client does not read.</exception>
    /// <exception cref="OperationCanceledException">The client has disconnected.</exception>
    public static async Task WriteAsync(HttpResponse response, ReadOnlyMemory<byte> bytes, TimeSpan timeout)
    {
        using var late = new CancellationTokenSource();
        using var end = CancellationTokenSource.CreateLinkedTokenSource(response.HttpContext.RequestAborted, late.Token);
        try
        {
            for (var at = 0; at < bytes.Length; at += PieceBytes)
            {
                late.CancelAfter(timeout);
                await response.Body.WriteAsync(bytes.Slice(at, Math.Min(PieceBytes, bytes.Length - at)), end.Token);
            }
        }
        catch (OperationCanceledException) when (late.IsCancellationRequested)
        {
            throw new ClientTooSlowException(); // Cancelling the write also aborts the request; this is not a separate reason.
        }
    }
}
