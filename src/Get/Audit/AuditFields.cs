using System.Text;
using Massif.Events;

namespace Massif.Get.Audit;

/// <summary>Sets the fields of an audit event that are one of its values: the process, the accounts and the labels.</summary>
internal static class AuditFields
{
    private static readonly (AuditKey Key, EventField Field)[] Texts =
    [
        (AuditKey.Exe, EventField.ProcessExecutable), (AuditKey.Unit, EventField.ServiceName), (AuditKey.Grp, EventField.GroupName),
    ];

    private static readonly (AuditKey Key, byte[] Name)[] Labels =
    [
        Label(AuditKey.Syscall, "syscall"), Label(AuditKey.Exit, "exit"), Label(AuditKey.Ppid, "parent_pid"),
        Label(AuditKey.Euid, "euid"), Label(AuditKey.Auid, "auid"), Label(AuditKey.Ses, "session"), Label(AuditKey.Tty, "tty"),
        Label(AuditKey.Comm, "command"), Label(AuditKey.Cwd, "directory"), Label(AuditKey.Op, "op"), Label(AuditKey.Id, "id"),
        Label(AuditKey.Sw, "software"), Label(AuditKey.Sig, "signal"), Label(AuditKey.Dev, "device"), Label(AuditKey.Table, "table"),
        Label(AuditKey.Opid, "target_pid"), Label(AuditKey.Ocomm, "target_command"), Label(AuditKey.Operation, "operation"),
        Label(AuditKey.Profile, "profile"), Label(AuditKey.DeniedMask, "permission"), Label(AuditKey.Scontext, "source_context"),
        Label(AuditKey.Tcontext, "target_context"), Label(AuditKey.Tclass, "class"), Label(AuditKey.Permissive, "permissive"),
        Label(AuditKey.Data, "data"),
    ];

    /// <summary>Gets the names of all fields that audit events can have, except those of the header.</summary>
    public static IReadOnlyList<string> Names { get; } =
    [
        "event.category", "event.action", "event.outcome", "user.id", "user.name", "source.user.name", "destination.user.name",
        "labels.invalid_user", "process.pid", "process.command_line", "process.parent.executable", "file.path", "rule.name",
        "source.ip", "source.port", "destination.ip", "destination.port", "labels.audit_type", "labels.audit_id", "labels.login_user",
        "labels.syscall_name", "labels.path_type", "labels.old_path", "labels.owner", "labels.socket", "labels.parent_user",
        "labels.managed_by",
        .. Enumerable.Range(0, 8).Select(number => $"labels.a{number}"),
        .. Texts.Select(one => FieldNames.NameOf(one.Field)),
        .. Labels.Select(one => $"labels.{Encoding.ASCII.GetString(one.Name)}"),
    ];

    public static void Fill(scoped in AuditValues values, RecordRole? subject, EventDraft draft)
    {
        foreach (var (key, field) in Texts) Set(field, values[key], draft);
        if (values.NumberOf(AuditKey.Pid) is { } process) draft.SetNumber(EventField.ProcessPid, process);
        if (IpAddress.TryParse(values[AuditKey.Addr].TrimEnd((byte)','), out var address))
            draft.SetAddress(EventField.SourceAddress, address);
        Set(EventField.RuleName, With(values[AuditKey.Key], (byte)',', inPlaceOf: 1), draft); // The keys of a rule that has several.
        foreach (var (key, name) in Labels) Add(name, AsNumber(key, values[key]), draft);
        FillAccounts(values, subject, draft);
    }

    /// <summary>Returns a text with one byte replaced by another.</summary>
    public static ReadOnlySpan<byte> With(ReadOnlySpan<byte> text, byte separator, byte inPlaceOf)
    {
        if (!text.Contains(inPlaceOf)) return text;
        var copy = text.TrimEnd(inPlaceOf).ToArray();
        copy.AsSpan().Replace(inPlaceOf, separator);
        return copy;
    }

    /// <summary>Sets a field, unless the value is empty.</summary>
    public static void Set(EventField field, ReadOnlySpan<byte> value, EventDraft draft)
    {
        if (!value.IsEmpty) draft.SetText(field, value);
    }

    /// <summary>Adds a label, unless the value is empty.</summary>
    public static void Add(ReadOnlySpan<byte> label, ReadOnlySpan<byte> value, EventDraft draft)
    {
        if (!value.IsEmpty) draft.AddAttribute(label, value);
    }

    /// <summary>ausearch writes names instead of numbers. That of root is the only one that is the same on all hosts.</summary>
    private static ReadOnlySpan<byte> AsNumber(AuditKey key, ReadOnlySpan<byte> value) =>
        key is AuditKey.Uid or AuditKey.Euid or AuditKey.Auid && value.SequenceEqual("root"u8) ? "0"u8 : value;

    private static (AuditKey, byte[]) Label(AuditKey key, string name) => (key, Encoding.ASCII.GetBytes(name));

    private static void FillAccounts(scoped in AuditValues values, RecordRole? subject, EventDraft draft)
    {
        var own = values.Has(AuditKey.User) ? values[AuditKey.User] : values.AccountOf(AuditKey.Uid, AuditKey.UidName);
        var login = values.AccountOf(AuditKey.Auid, AuditKey.AuidName);
        if (values.NumberOf(AuditKey.Uid) is not null || values[AuditKey.Uid].SequenceEqual("root"u8))
            draft.SetText(EventField.UserId, AsNumber(AuditKey.Uid, values[AuditKey.Uid]));
        Add("login_user"u8, login, draft);
        if (subject is not (RecordRole.Account or RecordRole.Management))
        {
            Set(EventField.UserName, own, draft);
            if (!login.SequenceEqual(own)) Set(EventField.SourceUser, login, draft);
            return;
        }

        var isGroup = draft.Action?.Utf8.StartsWith("group_"u8) == true;
        var named = values.Has(AuditKey.Acct) ? values[AuditKey.Acct] : isGroup ? [] : values.AccountOf(AuditKey.Id, AuditKey.IdName);
        if (subject == RecordRole.Management)
        {
            Set(EventField.UserName, login, draft);
            Set(EventField.DestinationUser, named, draft);
            if (isGroup && !draft.Has(EventField.GroupName)) Set(EventField.GroupName, values[AuditKey.IdName], draft);
        }
        else if (named.SequenceEqual("(unknown user)"u8) || named.SequenceEqual("(invalid user)"u8) || named.SequenceEqual("(unknown)"u8))
        {
            draft.SetNumber(EventField.InvalidUser, 1); // As a name, it would join the alarms of different people.
        }
        else
        {
            Set(EventField.UserName, named, draft);
        }
    }
}
