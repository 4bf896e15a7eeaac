namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>The start of a message, which may be a stack trace. It knows the lines of such traces that are not indented.</summary>
/// <remarks>Texts are as in the file, so in Docker's wrapper they have the escapes of JSON.</remarks>
internal readonly ref struct TraceSoFar
{
    private readonly ReadOnlySpan<byte> _message, _lineBreak, _first, _last;

    /// <summary>Takes the lines so far, and the form of the line break after each.</summary>
    public TraceSoFar(ReadOnlySpan<byte> message, ReadOnlySpan<byte> lineBreak)
    {
        while (message.EndsWith(lineBreak)) message = message[..^lineBreak.Length];
        _message = message;
        _lineBreak = lineBreak;
        _first = message.IndexOf(lineBreak) is >= 0 and var end ? message[..end] : message;
        _last = LastLineOf(message, lineBreak);
    }

    private static ReadOnlySpan<byte> Traceback => "Traceback (most recent call last):"u8;

    private bool EndsIndented =>
        _last.StartsWith(" "u8) || _last.StartsWith("\t"u8) || _last.StartsWith(@"\t"u8) || _last.StartsWith(@"\u0009"u8);

    /// <summary>Returns whether a line, without its line break, belongs to the trace.</summary>
    public bool IsContinuedBy(ReadOnlySpan<byte> line) =>
        line.StartsWith("Caused by: "u8) // Java
        || line.StartsWith("--- End of stack trace from previous location"u8) // .NET
        || (line.SequenceEqual("}"u8) && EndsIndented) // The properties of an error in Node.js
        || IsOfPython(line) || IsOfGo(line) || IsOfPhp(line) || IsOfRust(line);

    private static ReadOnlySpan<byte> LastLineOf(ReadOnlySpan<byte> text, ReadOnlySpan<byte> lineBreak) =>
        text.LastIndexOf(lineBreak) is >= 0 and var start ? text[(start + lineBreak.Length)..] : text;

    private static bool LinksExceptions(ReadOnlySpan<byte> line) =>
        line.StartsWith("During handling of the above exception, another exception occurred:"u8)
        || line.StartsWith("The above exception was the direct cause of the following exception:"u8);

    private static bool BeginsGoroutine(ReadOnlySpan<byte> line) =>
        (line.StartsWith("goroutine "u8) && (line.EndsWith("]:"u8) || EndsWithLabels(line))) || line.SequenceEqual("runtime stack:"u8);

    private static bool EndsWithLabels(ReadOnlySpan<byte> line) => line.EndsWith("}:"u8) && line.IndexOf("] {"u8) >= 0;

    private static bool IsPhpFrame(ReadOnlySpan<byte> line) => line is [(byte)'#', >= (byte)'0' and <= (byte)'9', ..];

    private bool IsOfPython(ReadOnlySpan<byte> line)
    {
        if (line.StartsWith(Traceback))
            return LinksExceptions(_last) || (_last.StartsWith("Exception in thread "u8) && _last.EndsWith(":"u8));
        if (LinksExceptions(line)) return true;

        // The exception follows the last frame. If the heading is indented, as in a group of exceptions, so was the exception.
        return _last.StartsWith(" "u8) && _message.LastIndexOf(Traceback) is >= 0 and var heading
            && !LastLineOf(_message[..heading], _lineBreak).StartsWith(" "u8) && HasOnlyFramesAfter(heading);
    }

    private bool HasOnlyFramesAfter(int heading)
    {
        var rest = _message[heading..];
        while (rest.IndexOf(_lineBreak) is >= 0 and var end)
        {
            // In JSON, the \\n of a line of source code is no line break.
            var backslashes = end - rest[..end].TrimEnd((byte)'\\').Length;
            var isEscaped = _lineBreak.StartsWith(@"\"u8) && backslashes % 2 == 1;
            rest = rest[(end + _lineBreak.Length)..];
            if (!isEscaped && !rest.StartsWith(" "u8) && !rest.StartsWith(_lineBreak)) return false;
        }

        return true;
    }

    private bool IsOfGo(ReadOnlySpan<byte> line)
    {
        var isFatal = _first.StartsWith("panic: "u8) || _first.StartsWith("fatal error: "u8);
        if (line.StartsWith("[signal "u8)) return isFatal;
        if (BeginsGoroutine(line)) return isFatal || _first.IndexOf("panic"u8) >= 0 || HasGoroutine();
        if (!EndsIndented && !BeginsGoroutine(_last) && !_last.EndsWith(" elided..."u8)) return false;

        // A server goes on logging after the panic of a handler, so a sentence that ends with a parenthesis is no call.
        var isCall = line.EndsWith(")"u8) && line.IndexOfAny("( "u8) is > 0 and var end && line[end] == '(';
        return (isCall || line.StartsWith("created by "u8) || line.EndsWith(" frames elided..."u8)) && (isFatal || HasGoroutine());
    }

    private bool HasGoroutine() => _message.IndexOf("goroutine "u8) >= 0;

    // The last frame is always {main}.
    private bool IsOfPhp(ReadOnlySpan<byte> line) => line.SequenceEqual("Stack trace:"u8)
        || (IsPhpFrame(line) && (_last.EndsWith("Stack trace:"u8) || (IsPhpFrame(_last) && !_last.EndsWith(" {main}"u8))));

    // The text of a panic follows its place.
    private bool IsOfRust(ReadOnlySpan<byte> line) => _first.StartsWith("thread "u8) && _first.IndexOf(" panicked at "u8) > 0
        && ((_first.Length == _message.Length && _first.EndsWith(":"u8))
            || line.StartsWith("stack backtrace:"u8) || line.StartsWith("note: "u8));
}
