using System.Globalization;
using System.Text;

namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>The process that made a change.</summary>
/// <param name="User">The number of its user.</param>
/// <param name="LoginUser">The user who logged in, whatever sudo or su made of it; null for a service.</param>
/// <param name="ProcessId">Its number.</param>
/// <param name="Program">The path of its executable.</param>
internal sealed record ChangeAuthor(uint? User, uint? LoginUser, uint? ProcessId, string Program);

/// <summary>The system calls at the end of auditd's log that changed one of some files.</summary>
/// <remarks>Calls are matched by inode, because the names in the log can be relative to a descriptor.</remarks>
internal sealed class AuditTrail
{
    /// <summary>The bytes that are read from the end of the log, and from that of its predecessor.</summary>
    public const int TailBytes = 2 * 1024 * 1024;

    private const long Millisecond = 1_000_000;
    private const long OpenBeforeWrite = 60_000 * Millisecond; // The log has the opening of a file, not the writes.
    private const long ClockTick = 10 * Millisecond;
    private const int OpenCallsMax = 1_024; // The records of a call follow each other closely.
    private const int WritingFlags = 0x203; // O_WRONLY, O_RDWR and O_TRUNC.
    private const int ProgramLengthMax = 1_024;
    private const string Intel = "c000003e", Arm = "c00000b7";

    private readonly Dictionary<ulong, List<Access>> _accesses = [];
    private readonly Dictionary<string, (ChangeAuthor Author, bool Writes)> _calls = [];

    /// <summary>Reads the log. If it is missing or closed to this user, no change has an author.</summary>
    public AuditTrail(string log, IEnumerable<FileChange> changes)
    {
        foreach (var change in changes) _accesses.TryAdd(change.Last.Stamp.Inode, []);
        if (OpenEntry.StatusOf(log) is not { IsFile: true } current) return;
        if (current.Stamp.Bytes < TailBytes) ReadTail(log + ".1");
        ReadTail(log);
    }

    /// <summary>Returns the process of the last call that explains a change; null if there is none.</summary>
    public ChangeAuthor? AuthorOf(FileChange change)
    {
        var file = change.Last;
        var name = Path.GetFileName(file.Path);
        var device = FormattableString.Invariant($"{file.Device.Major:x2}:{file.Device.Minor:x2}");
        var previous = change.Old?.Stamp.Changed ?? 0;
        return _accesses[file.Stamp.Inode].FindLast(access => access.Time > previous && Explains(access))?.Author;

        // A call with a descriptor, such as fchmod, has no name.
        bool Explains(Access access) => change.New is null
            ? access.Deletes && access.Name == name
            : !access.Deletes && (access.Name.Length == 0 ? access.Device == device : access.Name == name)
                && access.Time >= file.Stamp.Changed - OpenBeforeWrite && access.Time <= file.Stamp.Changed + ClockTick;
    }

    // The kernel writes a text in hexadecimal digits if it has a space or a quotation mark, so no text can imitate a field.
    private static string FieldOf(string record, string name)
    {
        var start = record.IndexOf($" {name}=", StringComparison.Ordinal);
        if (start < 0) return "";
        var rest = record.AsSpan(start + name.Length + 2);
        return (rest.IndexOfAny(' ', '\u001d') is >= 0 and var end ? rest[..end] : rest).ToString();
    }

    private static string TextOf(string record, string name) => FieldOf(record, name) switch
    {
        ['"', .. var text, '"'] => text,
        var digits when digits.Length % 2 == 0 && digits.All(char.IsAsciiHexDigit) => RawText.Decode(Convert.FromHexString(digits)),
        _ => "",
    };

    private static uint? NumberOf(string record, string name) =>
        uint.TryParse(FieldOf(record, name), CultureInfo.InvariantCulture, out var number) && number != uint.MaxValue ? number : null;

    /// <summary>Returns whether a call changes a file that it neither creates nor deletes. Audit rules can log reads too.</summary>
    private static bool Writes(string call) => (FieldOf(call, "arch"), NumberOf(call, "syscall")) switch
    {
        (Intel, 2) => HasWritingFlag(FieldOf(call, "a1")), // open
        (Intel, 257) or (Arm, 56) => HasWritingFlag(FieldOf(call, "a2")), // openat
        (Intel, 76 or 77 or 85) or (Arm, 45 or 46) => true, // truncate, creat
        (Intel, 90 or 91 or 268 or 452) or (Arm, 52 or 53 or 452) => true, // chmod
        (Intel, 92 or 93 or 94 or 260) or (Arm, 54 or 55) => true, // chown
        (Intel, 188 or 189 or 190) or (Arm, 5 or 6 or 7) => true, // setxattr
        _ => false,
    };

    private static bool HasWritingFlag(string digits) =>
        ulong.TryParse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var flags) && (flags & WritingFlags) != 0;

    private void ReadTail(string log)
    {
        try
        {
            using var file = new FileStream(log, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            var end = file.Length;
            file.Position = Math.Max(0, end - TailBytes);
            var isCut = file.Position > 0;
            using var lines = new StreamReader(file, Encoding.UTF8);
            if (isCut) lines.ReadLine();
            while (file.Position <= end + TailBytes && lines.ReadLine() is { } line) Take(line);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The changes are reported without their authors.
        }
    }

    /// <summary>Takes a line such as <c>type=PATH msg=audit(1796119200.123:77): item=0 ...</c>.</summary>
    private void Take(string line)
    {
        var record = line.StartsWith("node=", StringComparison.Ordinal) ? line[(line.IndexOf(' ', StringComparison.Ordinal) + 1)..] : line;
        if (record.StartsWith("type=SYSCALL ", StringComparison.Ordinal)) TakeCall(record);
        else if (record.StartsWith("type=PATH ", StringComparison.Ordinal)) TakePath(record);
    }

    private void TakeCall(string record)
    {
        if (FieldOf(record, "success") != "yes") return;
        if (_calls.Count == OpenCallsMax) _calls.Clear();
        var program = TextOf(record, "exe");
        program = program[..Math.Min(program.Length, ProgramLengthMax)];
        var author = new ChangeAuthor(NumberOf(record, "uid"), NumberOf(record, "auid"), NumberOf(record, "pid"), program);
        _calls[FieldOf(record, "msg")] = (author, Writes(record));
    }

    private void TakePath(string record)
    {
        var (id, role) = (FieldOf(record, "msg"), FieldOf(record, "nametype"));
        if (!ulong.TryParse(FieldOf(record, "inode"), CultureInfo.InvariantCulture, out var inode)) return;
        if (!_accesses.TryGetValue(inode, out var accesses) || !_calls.TryGetValue(id, out var call)) return;
        if (!(role is "CREATE" or "DELETE" || (role == "NORMAL" && call.Writes))) return;
        if (id.Split('(', '.', ':') is not [_, var seconds, var milliseconds, ..]) return;
        if (!long.TryParse(seconds + milliseconds, CultureInfo.InvariantCulture, out var time)) return;
        var name = Path.GetFileName(TextOf(record, "name").TrimEnd('/'));
        accesses.Add(new(time * Millisecond, name, FieldOf(record, "dev"), role == "DELETE", call.Author));
    }

    private sealed record Access(long Time, string Name, string Device, bool Deletes, ChangeAuthor Author);
}
