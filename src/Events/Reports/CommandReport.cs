using System.Buffers;
using System.Buffers.Text;
using System.Diagnostics.CodeAnalysis;
using System.Text;

namespace Massif.Events;

/// <summary>
/// What an edge says of a command, as an event: cores read it in their one order, and everybody else as an ordinary event.
/// </summary>
/// <remarks>An edge also names its own addresses in this way (<see cref="Addresses"/>), so that no other edge blocks them.</remarks>
/// <param name="Command">The id of the command: 16 hex digits.</param>
/// <param name="State">What became of it, in one word.</param>
/// <param name="Detail">Why; may be empty.</param>
/// <param name="Signature">
/// The signature of the edge over <see cref="Statement"/>, as evidence for others (MASSIF D5.1.1 section 3.3).
/// </param>
public readonly record struct CommandReport(string Command, string State, string Detail, ReadOnlyMemory<byte> Signature)
{
    /// <summary>The event action of all reports; also a quick way to see that a batch has none.</summary>
    public static ReadOnlySpan<byte> Action => "command"u8;

    /// <summary>
    /// The state of a report that names the addresses of the edge: its detail has them, with spaces between, and instead of a command there
    /// is the number of the machine, 1 or 2 in a paired edge, else 0. Cores that do not know this state find no such command.
    /// </summary>
    public const string Addresses = "addresses";

    /// <summary>Longest detail, in characters. What is longer is cut.</summary>
    public const int DetailMax = 1_000;

    /// <summary>The length at which cores cut a detail, unless it answers a query. It is part of the replicated state.</summary>
    public const int StoredDetailMax = 200;

    /// <summary>Returns the detail that an edge reports for a text: no cut by a core can split a surrogate pair in it.</summary>
    /// <remarks>Half a pair does not survive a snapshot, so a core that restarts would diverge.</remarks>
    public static string DetailOf(string text)
    {
        if (text.Length > StoredDetailMax && char.IsSurrogatePair(text, StoredDetailMax - 1)) text = text.Insert(StoredDetailMax - 1, " ");
        return text.Length > DetailMax && char.IsSurrogatePair(text, DetailMax - 1) ? text[..(DetailMax - 1)] : Short(text);
    }

    /// <summary>Returns the bytes that the edge signs.</summary>
    public static byte[] Statement(string command, string state, string detail) =>
        Encoding.UTF8.GetBytes($"command report\n{command}\n{state}\n{Short(detail)}");

    /// <summary>Adds it to an event.</summary>
    public void AddTo(EventDraft draft)
    {
        draft.AddAttribute("command_id"u8, Encoding.UTF8.GetBytes(Command));
        draft.AddAttribute("command_state"u8, Encoding.UTF8.GetBytes(State));
        if (Detail.Length > 0) draft.AddAttribute("command_detail"u8, Encoding.UTF8.GetBytes(Short(Detail)));
        draft.AddAttribute("command_signature"u8, Encoding.UTF8.GetBytes(Convert.ToBase64String(Signature.Span)));
    }

    /// <summary>Reads an event of an edge; false if it is no such report. The edge may be Byzantine.</summary>
    public static bool TryRead(in EventView one, [NotNullWhen(true)] out CommandReport? report)
    {
        report = null;
        if (!one.Dataset.SequenceEqual("massif"u8) || one.Parser != EventParser.Internal || !one.Action.SequenceEqual(Action)) return false;
        var (id, state, detail, signature) = ("", "", "", Array.Empty<byte>());
        for (var attributes = one.Attributes; attributes.MoveNext();)
        {
            if (attributes.IsNumber) continue;
            if (attributes.Name.SequenceEqual("command_id"u8)) id = Encoding.UTF8.GetString(attributes.Value);
            if (attributes.Name.SequenceEqual("command_state"u8)) state = Encoding.UTF8.GetString(attributes.Value);
            if (attributes.Name.SequenceEqual("command_detail"u8)) detail = Encoding.UTF8.GetString(attributes.Value);
            if (attributes.Name.SequenceEqual("command_signature"u8)) signature = Decode(attributes.Value);
        }

        if (id.Length == 0 || state.Length == 0) return false;
        report = new(id, state, string.Concat(Short(detail).Select(c => char.IsControl(c) ? '?' : c)), signature);
        return true;
    }

    private static string Short(string detail) => detail.Length <= DetailMax ? detail : detail[..DetailMax];

    private static byte[] Decode(ReadOnlySpan<byte> base64)
    {
        var bytes = new byte[Base64.GetMaxDecodedFromUtf8Length(base64.Length)];
        return Base64.DecodeFromUtf8(base64, bytes, out _, out var written) == OperationStatus.Done ? bytes[..written] : [];
    }
}
