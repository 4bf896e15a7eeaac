using System.Collections.Frozen;
using System.Globalization;
using System.Text;
using Massif.Events;

namespace Massif.Get.Audit;

/// <summary>What a record contributes to its audit event.</summary>
internal enum RecordRole : byte
{
    /// <summary>A whole event about a login or a session of the account that it names.</summary>
    Account,

    /// <summary>A whole event in which one account changes another.</summary>
    Management,

    /// <summary>Any other whole event.</summary>
    Message,

    /// <summary>What the kernel has done or refused, usually during a system call whose records follow.</summary>
    Subject,

    Call,
    Arguments,
    Directory,
    Path,
    Address,

    /// <summary>Any other detail of a system call.</summary>
    Detail,

    /// <summary>The last record of a system call.</summary>
    Title,

    /// <summary>The empty record that follows it. auditd passes it to plug-ins, but does not log it.</summary>
    End,
}

/// <summary>A type of record. Names and numbers are those of audit-records.h in audit 4, and of linux/audit.h.</summary>
internal sealed record RecordType(string Name, int Number, RecordRole Role, EventCategory Category, EventWord? Action)
{
    /// <summary>The longest name of a type.</summary>
    public const int NameLengthMax = 32;

    private static readonly RecordType[] All =
    [
        // sshd and PAM report the same login in their own lines, if those arrive too.
        Of("USER_LOGIN", 1112, RecordRole.Account, EventCategory.Authentication, "login"),
        Of("USER_AUTH", 1100, RecordRole.Account, EventCategory.Authentication, "password_checked"),
        Of("GRP_AUTH", 1126, RecordRole.Account, EventCategory.Authentication, "password_checked"),
        Of("USER_ACCT", 1101, RecordRole.Account, EventCategory.Authentication, "account_checked"),
        Of("USER_ERR", 1109, RecordRole.Account, EventCategory.Authentication, "refused"),
        Of("USER_START", 1105, RecordRole.Account, EventCategory.Session, "session_opened"),
        Of("USER_END", 1106, RecordRole.Account, EventCategory.Session, "session_closed"),
        Of("USER_LOGOUT", 1113, RecordRole.Account, EventCategory.Session, "logout"),
        Of("CRED_ACQ", 1103, RecordRole.Account, EventCategory.Session),
        Of("CRED_DISP", 1104, RecordRole.Account, EventCategory.Session),
        Of("CRED_REFR", 1110, RecordRole.Account, EventCategory.Session),
        Of("ANOM_LOGIN_FAILURES", 2100, RecordRole.Account, EventCategory.IntrusionDetection, "attempts_exceeded"),

        Of("ADD_USER", 1114, RecordRole.Management, EventCategory.Iam, "user_added"),
        Of("DEL_USER", 1115, RecordRole.Management, EventCategory.Iam, "user_removed"),
        Of("USER_MGMT", 1102, RecordRole.Management, EventCategory.Iam, "user_changed"),
        Of("USER_CHAUTHTOK", 1108, RecordRole.Management, EventCategory.Iam, "password_changed"),
        Of("ACCT_LOCK", 1135, RecordRole.Management, EventCategory.Iam, "user_locked"),
        Of("ACCT_UNLOCK", 1136, RecordRole.Management, EventCategory.Iam, "user_unlocked"),
        Of("ADD_GROUP", 1116, RecordRole.Management, EventCategory.Iam, "group_added"),
        Of("DEL_GROUP", 1117, RecordRole.Management, EventCategory.Iam, "group_removed"),
        Of("GRP_MGMT", 1132, RecordRole.Management, EventCategory.Iam, "group_changed"),

        Of("USER_CMD", 1123, RecordRole.Message, EventCategory.Process, "command"),
        Of("USER_TTY", 1124, RecordRole.Message, EventCategory.Process, "terminal_input"),
        Of("TTY", 1319, RecordRole.Message, EventCategory.Process, "terminal_input"),
        Of("ANOM_ABEND", 1701, RecordRole.Message, EventCategory.Process, "process_crashed"),
        Of("NETFILTER_PKT", 1324, RecordRole.Message, EventCategory.Network),
        Of("DAEMON_START", 1200, RecordRole.Message, EventCategory.Configuration, "audit_started"),
        Of("DAEMON_END", 1201, RecordRole.Message, EventCategory.Configuration, "audit_stopped"),
        Of("SERVICE_START", 1130, RecordRole.Message, EventCategory.Host, "service_started"),
        Of("SERVICE_STOP", 1131, RecordRole.Message, EventCategory.Host, "service_stopped"),
        Of("SYSTEM_BOOT", 1127, RecordRole.Message, EventCategory.Host, "host_started"),
        Of("SYSTEM_SHUTDOWN", 1128, RecordRole.Message, EventCategory.Host, "host_stopped"),
        Of("SOFTWARE_UPDATE", 1138, RecordRole.Message, EventCategory.Package, "package_changed"),

        Of("LOGIN", 1006, RecordRole.Subject, EventCategory.Session),
        Of("AVC", 1400, RecordRole.Subject),
        Of("SELINUX_ERR", 1401, RecordRole.Subject),
        Of("SECCOMP", 1326, RecordRole.Subject, EventCategory.Process, "process_killed"),
        Of("ANOM_PROMISCUOUS", 1700, RecordRole.Subject, EventCategory.Network, "promiscuous_mode"),
        Of("ANOM_LINK", 1702, RecordRole.Subject),
        Of("ANOM_CREAT", 1703, RecordRole.Subject),
        Of("KERN_MODULE", 1330, RecordRole.Subject, EventCategory.Driver, "module_loaded"),
        Of("CONFIG_CHANGE", 1305, RecordRole.Subject, EventCategory.Configuration, "audit_changed"),
        Of("FEATURE_CHANGE", 1328, RecordRole.Subject, EventCategory.Configuration, "configuration_changed"),
        Of("MAC_POLICY_LOAD", 1403, RecordRole.Subject, EventCategory.Configuration, "configuration_changed"),
        Of("MAC_STATUS", 1404, RecordRole.Subject, EventCategory.Configuration, "configuration_changed"),
        Of("MAC_CONFIG_CHANGE", 1405, RecordRole.Subject, EventCategory.Configuration, "configuration_changed"),
        Of("NETFILTER_CFG", 1325, RecordRole.Subject, EventCategory.Configuration, "configuration_changed"),
        Of("FANOTIFY", 1331, RecordRole.Subject),
        Of("TIME_INJOFFSET", 1332, RecordRole.Subject),
        Of("TIME_ADJNTPVAL", 1333, RecordRole.Subject),
        Of("BPF", 1334, RecordRole.Subject),
        Of("EVENT_LISTENER", 1335, RecordRole.Subject),

        Of("SYSCALL", 1300, RecordRole.Call),
        Of("URINGOP", 1336, RecordRole.Call),
        Of("EXECVE", 1309, RecordRole.Arguments),
        Of("CWD", 1307, RecordRole.Directory),
        Of("PATH", 1302, RecordRole.Path),
        Of("SOCKADDR", 1306, RecordRole.Address),
        Of("IPC", 1303, RecordRole.Detail),
        Of("SOCKETCALL", 1304, RecordRole.Detail),
        Of("FD_PAIR", 1317, RecordRole.Detail),
        Of("OBJ_PID", 1318, RecordRole.Detail),
        Of("BPRM_FCAPS", 1321, RecordRole.Detail),
        Of("CAPSET", 1322, RecordRole.Detail),
        Of("MMAP", 1323, RecordRole.Detail),
        Of("OPENAT2", 1337, RecordRole.Detail),
        Of("PROCTITLE", 1327, RecordRole.Title),
        Of("EOE", 1320, RecordRole.End),
    ];

    private static readonly FrozenDictionary<string, RecordType>.AlternateLookup<ReadOnlySpan<char>> ByText = All
        .SelectMany(type => new[] { type.Name, type.Number.ToString(CultureInfo.InvariantCulture) }, KeyValuePair.Create)
        .ToFrozenDictionary(pair => pair.Value, pair => pair.Key, StringComparer.Ordinal)
        .GetAlternateLookup<ReadOnlySpan<char>>();

    /// <summary>Gets what stands for every type that is not listed.</summary>
    public static RecordType Other { get; } = Of("", 0, RecordRole.Message);

    /// <summary>Gets the actions of all types.</summary>
    public static IEnumerable<EventWord> Actions => All.Select(type => type.Action).OfType<EventWord>();

    /// <summary>Gets its name as UTF-8.</summary>
    public byte[] Utf8 { get; } = Encoding.ASCII.GetBytes(Name);

    /// <summary>Gets whether such a record can be one of several of its event.</summary>
    public bool IsPart => Role >= RecordRole.Subject;

    /// <summary>Returns the type with a name or a number, of at most <see cref="NameLengthMax"/> bytes.</summary>
    public static RecordType Find(ReadOnlySpan<byte> name)
    {
        Span<char> text = stackalloc char[NameLengthMax];
        return ByText.TryGetValue(text[..Encoding.Latin1.GetChars(name, text)], out var type) ? type : Other;
    }

    private static RecordType Of(
        string name, int number, RecordRole role, EventCategory category = EventCategory.None, string? action = null) =>
        new(name, number, role, category, action is null ? null : EventWord.Of(action));
}
