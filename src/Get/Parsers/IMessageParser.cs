using Massif.Events;

namespace Massif.Get.Parsers;

/// <summary>Reads the messages of one application, for example who logged in and from where.</summary>
/// <remarks>A pure function of its arguments, like <see cref="IHeaderParser"/>.</remarks>
public interface IMessageParser
{
    /// <summary>
    /// Gets the names of the applications whose messages it reads, without a path; empty if it must check all messages.
    /// </summary>
    IReadOnlyList<string> Applications { get; }

    /// <summary>Gets texts of which every message that it knows contains one; empty if there are none.</summary>
    IReadOnlyList<byte[]> Keywords => [];

    /// <summary>Returns whether a message that it knows may begin with this byte. Most parsers are ruled out by it.</summary>
    bool MayBegin(byte first) => true;

    /// <summary>Gets whether it has patterns for the timestamp with which its program begins a line.</summary>
    bool ReadsOwnTime => false;

    /// <summary>Returns sets of <see cref="Punctuation"/>; each known message with this first byte has all marks of one.</summary>
    IEnumerable<ushort> PunctuationFor(byte first) => [0];

    /// <summary>Reads the message into the draft. If the message is unknown, returns false and changes nothing.</summary>
    /// <remarks>A parser that gives up at a limit says so with <see cref="ParserFailures.AddOverLimit"/>.</remarks>
    /// <param name="app">The name of the application, without a path.</param>
    /// <param name="message">The message without its header.</param>
    /// <param name="context">Information of the receiver.</param>
    /// <param name="draft">The event to complete; it has the values of the header.</param>
    bool TryRead(ReadOnlySpan<byte> app, ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft);
}
