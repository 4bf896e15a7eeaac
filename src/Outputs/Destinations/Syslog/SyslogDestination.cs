using System.Buffers;
using System.Globalization;
using System.Text.Unicode;

namespace Massif.Outputs.Destinations.Syslog;

/// <summary>Sends records over TCP or TLS.</summary>
/// <remarks>
/// Syslog has no acknowledgement. A block counts as written when the receiver's system has confirmed all its bytes (TCP) and the connection
/// is still open. What the receiving program had not read when it died is lost, and no sender can know that.
/// </remarks>
internal sealed class SyslogDestination(SyslogDestinationOptions options, DestinationContext context) : IDestination
{
    private const int ChunkBytes = 64 * 1024;

    private readonly ArrayBufferWriter<byte> _chunk = new(ChunkBytes);
    private readonly MessageLimit _limit = new(options, context);
    private SyslogConnection? _connection;

    /// <inheritdoc />
    public async Task OpenAsync(ReadOnlyMemory<byte> mark, CancellationToken cancel)
    {
        await CloseAsync();
        _connection = await SyslogConnection.OpenAsync(options, context.Time, context.Limit, cancel);
    }

    /// <inheritdoc />
    public async Task<WriteResult> WriteAsync(IReadOnlyList<OutputRecord> records, CancellationToken cancel)
    {
        // A receiver that was started again since the last block has closed the connection; this block would only half arrive.
        if (_connection is not { IsOpen: true }) await OpenAsync(default, cancel);
        var (fitting, result) = _limit.Apply(records);
        var written = false;
        try
        {
            _chunk.ResetWrittenCount();
            foreach (var record in fitting)
            {
                Frame(record.Bytes.Span);
                if (_chunk.WrittenCount >= ChunkBytes) await SendAsync(cancel);
            }

            await SendAsync(cancel);
            await _connection!.ConfirmedAsync(cancel);
            written = true;
            return result;
        }
        finally
        {
            if (!written) await CloseAsync(); // It may have ended inside a message.
        }
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync() => await CloseAsync();

    private void Frame(ReadOnlySpan<byte> record)
    {
        if (options.Framing == SyslogFraming.OctetCounting)
        {
            Utf8.TryWrite(_chunk.GetSpan(16), CultureInfo.InvariantCulture, $"{record.Length} ", out var written);
            _chunk.Advance(written);
        }

        _chunk.Write(record);
        if (options.Framing == SyslogFraming.Newline) _chunk.Write("\n"u8);
    }

    private async Task SendAsync(CancellationToken cancel)
    {
        await _connection!.SendAsync(_chunk.WrittenMemory, cancel);
        _chunk.ResetWrittenCount();
    }

    private async Task CloseAsync()
    {
        if (_connection is not null) await _connection.DisposeAsync();
        _connection = null;
    }
}
