using System.Text;
using Massif.Mis.Edge.Inputs.Positions;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Pairs;

/// <summary>
/// The positions of the inputs that run on one machine at a time. The machine that runs them sends each change to the other one, which goes
/// on from there.
/// </summary>
/// <param name="directory">The directory with one directory for each input.</param>
/// <param name="inputs">Returns the names of the inputs.</param>
/// <param name="holdsTurn">Returns whether this machine runs them.</param>
/// <param name="logger">The log of the node.</param>
internal sealed partial class PairedFiles(string directory, Func<IEnumerable<string>> inputs, Func<bool> holdsTurn, ILogger logger)
{
    // The largest position of a collector fits, and a frame between the machines has twice as much.
    private const int BytesMax = 8 * 1024 * 1024;

    private readonly HashSet<string> _tooLarge = [];
    private readonly Dictionary<string, DateTime> _sent = [];
    private int _ticks;

    /// <summary>Sends the files that have changed; every tenth time all, because messages can be lost.</summary>
    public void Send(IPartner partner)
    {
        if (!holdsTurn()) return;
        if (++_ticks % 10 == 0) _sent.Clear();
        foreach (var input in inputs())
        {
            var home = Path.Combine(directory, input);
            if (!Directory.Exists(home)) continue;
            foreach (var file in new DirectoryInfo(home).EnumerateFiles().Where(one => one.Extension != ".new"))
            {
                if (file.Length > BytesMax)
                {
                    if (_tooLarge.Add(file.FullName)) partner.Log(TooLarge(input, file), isError: true);
                    continue;
                }

                _tooLarge.Remove(file.FullName);
                if (_sent.GetValueOrDefault(file.FullName) == file.LastWriteTimeUtc) continue;
                _sent[file.FullName] = file.LastWriteTimeUtc;
                if (Read(file.FullName) is { } bytes) partner.Send(PairMessageKind.File, 0, Message(input, file.Name, bytes));
            }
        }
    }

    /// <summary>Takes a file, unless this machine runs the inputs itself.</summary>
    public void Take(ReadOnlyMemory<byte> message)
    {
        if (holdsTurn() || !TryRead(message.Span, out var input, out var name, out var body)) return;
        try
        {
            new StateFile(Path.Combine(directory, input), name).Write(body);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            LogFailure(logger, name, input, failure.Message);
        }
    }

    private static string TooLarge(string input, FileInfo file) =>
        $"{file.Name} of the input {input} has {file.Length} bytes, and at most {BytesMax} are sent to the partner: "
        + "if that takes over, it reads again from an older position";

    private static byte[]? Read(string path)
    {
        try
        {
            return File.ReadAllBytes(path);
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            return null; // It is replaced at this moment, and comes with the next look.
        }
    }

    private static byte[] Message(string input, string name, byte[] body)
    {
        var head = Encoding.UTF8.GetBytes($"{input}/{name}\n");
        return [.. head, .. body];
    }

    // Only files of inputs that both machines have: the names come from another machine.
    private bool TryRead(ReadOnlySpan<byte> message, out string input, out string name, out ReadOnlySpan<byte> body)
    {
        (input, name) = ("", "");
        body = default;
        var end = message.IndexOf((byte)'\n');
        if (end is < 0 or > 512) return false;
        var parts = Encoding.UTF8.GetString(message[..end]).Split('/');
        if (parts.Length != 2 || !inputs().Contains(parts[0]) || parts[1].Length == 0 || parts[1][0] == '.') return false;
        (input, name) = (parts[0], parts[1]);
        body = message[(end + 1)..];
        return true;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "cannot save {File} for the partner's input {Input}: {Reason}")]
    private static partial void LogFailure(ILogger logger, string file, string input, string reason);
}
