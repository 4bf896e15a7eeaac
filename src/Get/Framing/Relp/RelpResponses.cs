using System.Buffers.Text;
using System.Text;

namespace Massif.Get.Framing.Relp;

/// <summary>One answer of a receiver.</summary>
/// <param name="Transaction">The transaction that it answers; 0 for a hint.</param>
/// <param name="IsGood">Whether the receiver did what it was asked.</param>
/// <param name="IsClosing">Whether the receiver ends the session.</param>
/// <param name="Text">What it says.</param>
public readonly record struct RelpResponse(int Transaction, bool IsGood, bool IsClosing, string Text)
{
    /// <summary>Gets whether this response to <c>open</c> is from Massif.</summary>
    public bool IsFromMassif => Text.Split('\n').Contains("relp_software=massif");
}

/// <summary>Reads what the receiver of a RELP session says: <c>TXNR SP COMMAND SP DATALEN [SP DATA] LF</c>.</summary>
public sealed class RelpResponses
{
    private const int BytesMax = 4096; // A receiver answers with a few words, and with its offers.

    private readonly byte[] _bytes = new byte[BytesMax];
    private int _length;

    /// <summary>Gets whether the bytes are no RELP frame, or one that is too long. Nothing more can be read then.</summary>
    public bool IsBroken { get; private set; }

    /// <summary>Returns the next answer; false if more bytes are needed.</summary>
    /// <param name="bytes">The next bytes; those that were read are removed.</param>
    /// <param name="response">The answer.</param>
    public bool TryRead(ref ReadOnlySpan<byte> bytes, out RelpResponse response)
    {
        response = default;
        while (!IsBroken && !bytes.IsEmpty)
        {
            _bytes[_length++] = bytes[0];
            bytes = bytes[1..];
            // Most bytes are no end of a frame, which is the only place where looking is worth it.
            if (_bytes[_length - 1] == '\n' && TryParse(_bytes.AsSpan(0, _length), out response))
            {
                _length = 0;
                return true;
            }

            IsBroken |= _length == BytesMax;
        }

        return false;
    }

    private bool TryParse(ReadOnlySpan<byte> frame, out RelpResponse response)
    {
        response = default;
        var first = frame.IndexOf((byte)' ');
        var second = frame[(first + 1)..].IndexOf((byte)' ') + first + 1;
        if (second <= first
            || !Utf8Parser.TryParse(frame, out int transaction, out var digits) || digits != first
            || !Utf8Parser.TryParse(frame[(second + 1)..], out int length, out digits) || length < 0)
        {
            IsBroken = true;
            return false;
        }

        var data = frame[(second + 1 + digits)..^1];
        if (data.StartsWith(" "u8)) data = data[1..];
        if (data.Length < length) return false; // The line break belongs to the data.
        IsBroken = data.Length > length;
        var command = frame[(first + 1)..second];
        var isGood = command.SequenceEqual("rsp"u8) && data.StartsWith("200"u8);
        response = new(transaction, isGood, command.SequenceEqual("serverclose"u8), Encoding.UTF8.GetString(data));
        return !IsBroken;
    }
}
