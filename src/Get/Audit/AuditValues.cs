using System.Collections.Frozen;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;

namespace Massif.Get.Audit;

/// <summary>The values that an event is made of. Each has its name in records, or else those in <see cref="AuditValues"/>.</summary>
internal enum AuditKey : byte
{
    // The kernel writes these before the text of a program, which cannot replace them.
    Pid, Uid, Auid, Ses,

    // Strings that can be in hexadecimal digits.
    Acct, Cmd, Comm, Cwd, Data, Exe, Grp, Key, Name, Ocomm, Path, Proctitle, Profile, Sw, Unit, Saddr,

    A0, A1, A2, A3, Addr, Apparmor, Arch, Dev, Euid, Exit, Id, Item, Items, Nametype, Oflag, Op, Operation, Opid, Permissive, Ppid,
    Scontext, Sig, Syscall, Table, Tclass, Tcontext, Tty, User, Result, DeniedMask,

    // What the format ENRICHED adds.
    UidName, AuidName, IdName, OuidName, SyscallName,
}

/// <summary>The known values of one or more records of a message.</summary>
/// <param name="message">The message.</param>
/// <param name="isInterpreted">Whether ausearch has decoded them.</param>
internal ref struct AuditValues(ReadOnlySpan<byte> message, bool isInterpreted)
{
    private const int NameLengthMax = 16;

    private static readonly FrozenDictionary<string, AuditKey>.AlternateLookup<ReadOnlySpan<char>> Keys = Enum.GetValues<AuditKey>()
        .Where(key => key < AuditKey.Result)
        .Select(key => (key.ToString().ToLowerInvariant(), key))
        .Concat(
        [
            ("terminal", AuditKey.Tty), ("objtype", AuditKey.Nametype), ("res", AuditKey.Result), ("success", AuditKey.Result),
            ("denied_mask", AuditKey.DeniedMask), ("UID", AuditKey.UidName), ("AUID", AuditKey.AuidName), ("ID", AuditKey.IdName),
            ("OUID", AuditKey.OuidName), ("SYSCALL", AuditKey.SyscallName),
        ])
        .ToFrozenDictionary(pair => pair.Item1, pair => pair.Item2, StringComparer.Ordinal)
        .GetAlternateLookup<ReadOnlySpan<char>>();

    private readonly ReadOnlySpan<byte> _message = message;
    private Places _places;

    public readonly bool IsInterpreted => isInterpreted;

    /// <summary>Gets a value, decoded; empty if it is missing, or says that there is none.</summary>
    public readonly ReadOnlySpan<byte> this[AuditKey key] => !isInterpreted && IsEncoded(key)
        ? AuditPairs.Decoded(Written(key))
        : AuditPairs.Unquoted(Written(key));

    /// <summary>Returns whether the value with a name is decoded if it is in hexadecimal digits.</summary>
    public static bool IsEncoded(string name) => Keys.TryGetValue(name, out var key) && IsEncoded(key);

    /// <summary>Adds the values of a record that is a part of the message.</summary>
    /// <param name="record">The text after its head.</param>
    /// <param name="replaces">Whether they replace earlier ones. A program writes its result last, after what others may choose.</param>
    public void Add(ReadOnlySpan<byte> record, bool replaces)
    {
        Span<char> name = stackalloc char[NameLengthMax];
        for (var pairs = new AuditPairs(record, isInterpreted); pairs.MoveNext();)
        {
            if (pairs.Name.Length > NameLengthMax) continue;
            if (!Keys.TryGetValue(name[..Encoding.Latin1.GetChars(pairs.Name, name)], out var key)) continue;
            if (Has(key) && (!replaces || key <= AuditKey.Ses)) continue;
            var isSet = _message.Overlaps(pairs.Value, out var at) && !IsNothing(AuditPairs.Unquoted(pairs.Value));
            _places[(int)key] = isSet ? (at, pairs.Value.Length) : default;
        }
    }

    public readonly bool Has(AuditKey key) => _places[(int)key].Length > 0;

    /// <summary>Returns a decimal number; null if the value is none.</summary>
    public readonly uint? NumberOf(AuditKey key) => uint.TryParse(this[key], CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>Returns the name of an account: what auditd has added, or what ausearch has written instead of the number.</summary>
    public readonly ReadOnlySpan<byte> AccountOf(AuditKey number, AuditKey added)
    {
        var name = Has(added) ? this[added] : isInterpreted && NumberOf(number) is null ? this[number] : [];
        if (name.SequenceEqual("unset"u8) || name.StartsWith("unknown("u8)) return [];
        return name.IsEmpty && NumberOf(number) == 0 ? "root"u8 : name;
    }

    private static bool IsEncoded(AuditKey key) => key is >= AuditKey.Acct and <= AuditKey.Saddr;

    private static bool IsNothing(ReadOnlySpan<byte> value) => value is [] or [(byte)'?'] || value.SequenceEqual("(null)"u8);

    private readonly ReadOnlySpan<byte> Written(AuditKey key) => _message.Slice(_places[(int)key].At, _places[(int)key].Length);

    [InlineArray((int)AuditKey.SyscallName + 1)]
    private struct Places
    {
        private (int At, int Length) _first;
    }
}
