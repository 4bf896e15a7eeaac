using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using System.Text;

namespace Massif.Client;

/// <summary>One server-sent event.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Kind">Its kind.</param>
/// <param name="Data">Its data, empty if there is only an id; null when a line of it was too long and was skipped.</param>
internal readonly record struct SseMessage(string Id, string Kind, string? Data);

/// <summary>Reads server-sent events (WHATWG HTML section 9.2) from a replica that may be faulty.</summary>
internal static class SseReader
{
    /// <summary>
    /// Reads until the stream ends. A message with a line that is too long comes without data, and reading goes on behind it: a reader
    /// that gave up would get the same message again after each new connection.
    /// </summary>
    /// <param name="body">The stream.</param>
    /// <param name="lineBytesMax">Longest line, in bytes.</param>
    /// <param name="silence">The silence after which the stream counts as broken. Comments count as data.</param>
    /// <param name="cancel">Ends the reading.</param>
    /// <exception cref="IOException">The stream broke, or was silent for too long.</exception>
    public static async IAsyncEnumerable<SseMessage> ReadAsync(
        Stream body, int lineBytesMax, TimeSpan silence, [EnumeratorCancellation] CancellationToken cancel)
    {
        var pipe = PipeReader.Create(body);
        var (id, kind, data) = ("", "", "");
        var skipping = false;
        while (true)
        {
            var read = await ReadSomeAsync(pipe, silence, cancel);
            var rest = read.Buffer;
            while (TryReadLine(ref rest, out var line))
            {
                if (skipping) skipping = false; // This was the end of the line that is too long.
                else if (line.Length == 0)
                {
                    if (data.Length > 0 || id.Length > 0) yield return new(id, kind, data);
                    (id, kind, data) = ("", "", "");
                }
                else if (line.StartsWith("id: ", StringComparison.Ordinal)) id = line[4..];
                else if (line.StartsWith("event: ", StringComparison.Ordinal)) kind = line[7..];
                else if (line.StartsWith("data: ", StringComparison.Ordinal)) data = line[6..];
            }

            if (rest.Length > lineBytesMax && !skipping)
            {
                yield return new(id, kind, null); // Now: a line of a liar may have no end.
                (skipping, id, kind, data) = (true, "", "", "");
            }

            pipe.AdvanceTo(skipping ? rest.End : rest.Start, rest.End);
            if (read.IsCompleted) yield break;
        }
    }

    private static async ValueTask<ReadResult> ReadSomeAsync(PipeReader pipe, TimeSpan silence, CancellationToken cancel)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        timeout.CancelAfter(silence);
        try
        {
            return await pipe.ReadAsync(timeout.Token);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new IOException($"no data for {silence.TotalSeconds} s");
        }
    }

    private static bool TryReadLine(ref ReadOnlySequence<byte> rest, out string line)
    {
        line = "";
        if (rest.PositionOf((byte)'\n') is not { } end) return false;
        line = Encoding.UTF8.GetString(rest.Slice(0, end)).TrimEnd('\r');
        rest = rest.Slice(rest.GetPosition(1, end));
        return true;
    }
}
