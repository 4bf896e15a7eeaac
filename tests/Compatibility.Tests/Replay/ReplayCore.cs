using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Massif.Compatibility.Tests.Replay;

/// <summary>Executes the steps of a replay log. The recorder and the tests both use it.</summary>
internal sealed class ReplayCore : IDisposable
{
    private const int HistoryBytesShown = 600, ReceiptBytesShown = 200;

    private readonly ArrayBufferWriter<byte> _state = new();
    private readonly Dictionary<string, long> _feedRead = [];
    private CoreAdapter? _core;
    private MemoryDisk _disk = new();
    private string _rules = "";
    private string _description = "";
    private byte[]? _marked; // The checkpoint that a recovery returns to.
    private string? _decided; // The digest of the current cut's decision.

    public CoreAdapter Core => _core ?? throw new InvalidOperationException("The log has not started an epoch.");

    /// <summary>Executes one step and returns what all cores must agree on after it, if anything.</summary>
    public string[]? Execute(ReplayStep step)
    {
        switch (step.Op)
        {
            case "rules": _rules = step.Text!; return null; // The node's own rules file.
            case "epoch": return Restart(step.Text!);
            case "restore": return Restart(_description);
            case "mark": _marked = Checkpoint(Core).ToArray(); return null;
            case "recover": return Restart(step.Text!, _marked);
            case "offer": return [Core.MayOrder(step.ToBytes()) ? "may be ordered" : "must not be ordered"];
            case "begin":
                _decided = null;
                Core.BeginCut(step.Time);
                return null;
            case "confirm": Core.Confirm(step.ToBytes(), step.Time); return null;
            case "fault": Core.Accuse(step.ToBytes()); return null;
            case "batch": Core.Order(step.ToBytes()); return null;
            case "decide":
                if (!Core.MayOrder(step.ToBytes())) return ["must not be ordered"];
                _decided = Convert.ToHexStringLower(SHA256.HashData(step.ToBytes()));
                Core.Decide(step.ToBytes(), step.Time);
                return null;
            case "end": Core.EndCut(); return Observe();
            default: throw new FormatException($"Unknown operation {step.Op}.");
        }
    }

    public void Dispose() => _core?.Dispose();

    /// <summary>Replaces the core by one with an empty disk that starts from its checkpoint, as in a state transfer.</summary>
    private string[] Restart(string description, byte[]? checkpoint = null)
    {
        var previous = _core;
        _feedRead.Clear();
        (_description, _disk) = (description, new());
        _core = new(description, _rules, _disk);
        if (previous is null) return Observe();
        using (previous) return _core.TryRestore(checkpoint ?? Checkpoint(previous)) ? Observe() : ["the checkpoint was rejected"];
    }

    private ReadOnlySpan<byte> Checkpoint(CoreAdapter core)
    {
        _state.ResetWrittenCount();
        core.Checkpoint(_state);
        return _state.WrittenSpan;
    }

    /// <summary>Returns the state digest, and details that show where a difference is.</summary>
    private string[] Observe()
    {
        var rest = Checkpoint(Core);
        List<string> lines = [$"state {Convert.ToHexStringLower(SHA256.HashData(rest))}"];
        while (!rest.IsEmpty)
        {
            var (name, version) = (Encoding.UTF8.GetString(rest.Slice(1, rest[0])), rest[1 + rest[0]]);
            rest = rest[(2 + rest[0])..];
            var section = rest.Slice(sizeof(int), BinaryPrimitives.ReadInt32LittleEndian(rest));
            rest = rest[(sizeof(int) + section.Length)..];
            lines.Add($"section {name} v{version}: {section.Length} bytes");
            if (name == "history" && section.LastIndexOf("{\"number\":"u8) is >= 0 and var last)
                lines.Add($"last decision {Encoding.UTF8.GetString(section[last..Math.Min(section.Length, last + HistoryBytesShown)])}");
            if (name == "receipts" && _decided is not null && section.IndexOf(Encoding.ASCII.GetBytes(_decided)) is >= 0 and var at)
            {
                var receipt = Encoding.UTF8.GetString(section[at..Math.Min(section.Length, at + ReceiptBytesShown)]);
                lines.Add($"receipt {receipt.Split(',', 2)[1].Split('}')[0]}");
            }
        }

        return [.. lines, $"new feed records {NewFeedRecords()}", $"deadline {Core.Deadline}", .. Core.EdgeStates];
    }

    /// <summary>Returns a digest of what was appended to the feed's files, because a checkpoint holds only the feed's position.</summary>
    private string NewFeedRecords()
    {
        var appended = new ArrayBufferWriter<byte>();
        foreach (var file in _disk.Files.Where(file => file.StartsWith("feed", StringComparison.Ordinal)))
        {
            var (from, to) = (_feedRead.GetValueOrDefault(file), _disk.LengthOf(file));
            if (to > from) appended.Advance(_disk.Read(file, from, appended.GetSpan((int)(to - from))[..(int)(to - from)]));
            _feedRead[file] = to;
        }

        return appended.WrittenCount == 0 ? "none" : Convert.ToHexStringLower(SHA256.HashData(appended.WrittenSpan))[..16];
    }
}
