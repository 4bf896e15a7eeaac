using System.Collections.Frozen;
using System.Globalization;
using System.Text;

namespace Massif.Get.Audit;

/// <summary>What a system call does, as far as events tell calls apart.</summary>
internal enum CallEffect : byte
{
    Other,
    Executes,
    Opens,
    Writes,
    ChangesAttributes,
    Connects,
    Binds,
    Accepts,
    UnloadsModule,
}

/// <summary>A system call.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Effect">What it does.</param>
/// <param name="Numbers">Its numbers on x86-64, on i386, and on arm64 and RISC-V; -1 where it does not exist.</param>
internal sealed record SystemCall(string Name, CallEffect Effect, (int X64, int X86, int Generic) Numbers)
{
    private static readonly SystemCall[] All =
    [
        new("execve", CallEffect.Executes, (59, 11, 221)),
        new("execveat", CallEffect.Executes, (322, 358, 281)) { Directory = AuditKey.A0 },
        new("open", CallEffect.Opens, (2, 5, -1)) { Flags = AuditKey.A1 },
        new("openat", CallEffect.Opens, (257, 295, 56)) { Directory = AuditKey.A0, Flags = AuditKey.A2 },
        new("openat2", CallEffect.Opens, (437, 437, 437)) { Directory = AuditKey.A0, Flags = AuditKey.Oflag },
        new("creat", CallEffect.Writes, (85, 8, -1)),
        new("truncate", CallEffect.Writes, (76, 92, 45)),
        new("ftruncate", CallEffect.Writes, (77, 93, 46)),
        new("rename", CallEffect.Other, (82, 38, -1)),
        new("renameat", CallEffect.Other, (264, 302, 38)) { Directory = AuditKey.A0, NewDirectory = AuditKey.A2 },
        new("renameat2", CallEffect.Other, (316, 353, 276)) { Directory = AuditKey.A0, NewDirectory = AuditKey.A2 },
        new("link", CallEffect.Other, (86, 9, -1)),
        new("linkat", CallEffect.Other, (265, 303, 37)) { Directory = AuditKey.A0, NewDirectory = AuditKey.A2 },
        new("symlink", CallEffect.Other, (88, 83, -1)),
        new("symlinkat", CallEffect.Other, (266, 304, 36)) { Directory = AuditKey.A1 },
        new("unlink", CallEffect.Other, (87, 10, -1)),
        new("unlinkat", CallEffect.Other, (263, 301, 35)) { Directory = AuditKey.A0 },
        new("mkdir", CallEffect.Other, (83, 39, -1)),
        new("mkdirat", CallEffect.Other, (258, 296, 34)) { Directory = AuditKey.A0 },
        new("mknodat", CallEffect.Other, (259, 297, 33)) { Directory = AuditKey.A0 },
        new("rmdir", CallEffect.Other, (84, 40, -1)),
        new("chmod", CallEffect.ChangesAttributes, (90, 15, -1)),
        new("fchmod", CallEffect.ChangesAttributes, (91, 94, 52)),
        new("fchmodat", CallEffect.ChangesAttributes, (268, 306, 53)) { Directory = AuditKey.A0 },
        new("fchmodat2", CallEffect.ChangesAttributes, (452, 452, 452)) { Directory = AuditKey.A0 },
        new("chown", CallEffect.ChangesAttributes, (92, 182, -1)),
        new("fchown", CallEffect.ChangesAttributes, (93, 95, 55)),
        new("lchown", CallEffect.ChangesAttributes, (94, 16, -1)),
        new("fchownat", CallEffect.ChangesAttributes, (260, 298, 54)) { Directory = AuditKey.A0 },
        new("utimensat", CallEffect.ChangesAttributes, (280, 320, 88)) { Directory = AuditKey.A0 },
        new("setxattr", CallEffect.ChangesAttributes, (188, 226, 5)),
        new("lsetxattr", CallEffect.ChangesAttributes, (189, 227, 6)),
        new("fsetxattr", CallEffect.ChangesAttributes, (190, 228, 7)),
        new("connect", CallEffect.Connects, (42, 362, 203)),
        new("bind", CallEffect.Binds, (49, 361, 200)),
        new("accept", CallEffect.Accepts, (43, -1, 202)),
        new("accept4", CallEffect.Accepts, (288, 364, 242)),
        new("socket", CallEffect.Other, (41, 359, 198)),
        new("init_module", CallEffect.Other, (175, 128, 105)),
        new("finit_module", CallEffect.Other, (313, 350, 273)),
        new("delete_module", CallEffect.UnloadsModule, (176, 129, 106)),
        new("ptrace", CallEffect.Other, (101, 26, 117)),
        new("kill", CallEffect.Other, (62, 37, 129)),
        new("mount", CallEffect.Other, (165, 21, 40)),
        new("memfd_create", CallEffect.Other, (319, 356, 279)),
        new("bpf", CallEffect.Other, (321, 357, 280)),
    ];

    private static readonly FrozenDictionary<string, SystemCall> ByName = All.ToFrozenDictionary(call => call.Name, StringComparer.Ordinal);
    private static readonly FrozenDictionary<long, SystemCall> OfX64 = By(call => call.Numbers.X64);
    private static readonly FrozenDictionary<long, SystemCall> OfX86 = By(call => call.Numbers.X86);
    private static readonly FrozenDictionary<long, SystemCall> OfGeneric = By(call => call.Numbers.Generic);

    /// <summary>Gets its name as UTF-8.</summary>
    public byte[] Utf8 { get; } = Encoding.ASCII.GetBytes(Name);

    /// <summary>Gets the argument with the directory to which its path is relative; null if that is the working directory.</summary>
    private AuditKey? Directory { get; init; }

    /// <summary>Gets the same for the path that it creates, if that has its own.</summary>
    private AuditKey? NewDirectory { get; init; }

    private AuditKey? Flags { get; init; }

    /// <summary>Returns the call of an event; null if it has none, or one that is not listed.</summary>
    public static SystemCall? Of(scoped in AuditValues values)
    {
        var arch = values[AuditKey.Arch];
        var numbers = arch.IsEmpty || Ascii.EqualsIgnoreCase(arch, "c000003e"u8) ? OfX64
            : Ascii.EqualsIgnoreCase(arch, "c00000b7"u8) || Ascii.EqualsIgnoreCase(arch, "c00000f3"u8) ? OfGeneric
            : arch.SequenceEqual("40000003"u8) ? OfX86
            : null;
        if (!values.Has(AuditKey.SyscallName) && values.NumberOf(AuditKey.Syscall) is { } number) return numbers?.GetValueOrDefault(number);
        return ByName.GetValueOrDefault(Encoding.Latin1.GetString(NameIn(values)));
    }

    /// <summary>Returns the name that auditd or ausearch has given the call of an event; empty if there is none.</summary>
    public static ReadOnlySpan<byte> NameIn(scoped in AuditValues values) =>
        values[values.NumberOf(AuditKey.Syscall) is null && values.IsInterpreted ? AuditKey.Syscall : AuditKey.SyscallName];

    /// <summary>Returns whether a relative path of this call begins in the working directory, and not in an open one.</summary>
    public bool UsesWorkingDirectory(scoped in AuditValues values, bool isNew)
    {
        if ((isNew ? NewDirectory ?? Directory : Directory) is not { } argument || !values.Has(argument)) return true;
        return values[argument].EndsWith("ffffff9c"u8) || values[argument].SequenceEqual("AT_FDCWD"u8);
    }

    /// <summary>Returns whether this call opens its file for writing.</summary>
    public bool OpensForWriting(scoped in AuditValues values)
    {
        const int Writing = 0x203; // O_WRONLY, O_RDWR and O_TRUNC.
        var flags = Flags is { } argument ? values[argument] : [];
        if (flags.StartsWith("O_"u8)) return !flags.StartsWith("O_RDONLY"u8) || flags.IndexOf("O_TRUNC"u8) >= 0;
        if (Flags == AuditKey.Oflag) return flags is [.., var octal] && (octal & 3) != 0;
        return ulong.TryParse(flags, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var bits) && (bits & Writing) != 0;
    }

    private static FrozenDictionary<long, SystemCall> By(Func<SystemCall, long> number) =>
        All.Where(call => number(call) >= 0).ToFrozenDictionary(number);
}
