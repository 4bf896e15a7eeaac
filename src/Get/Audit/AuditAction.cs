using Massif.Events;

namespace Massif.Get.Audit;

/// <summary>Decides what an audit event says has happened, to which file or address, and with which outcome.</summary>
internal static class AuditAction
{
    private static readonly EventWord Call = EventWord.Of("system_call"), Bound = EventWord.Of("bound");
    private static readonly EventWord Denied = EventWord.Of("denied"), Allowed = EventWord.Of("allowed");
    private static readonly EventWord Created = EventWord.Of("file_created"), Removed = EventWord.Of("file_removed");
    private static readonly EventWord Renamed = EventWord.Of("file_renamed"), Changed = EventWord.Of("file_changed");
    private static readonly EventWord Read = EventWord.Of("file_read"), AttributesChanged = EventWord.Of("file_attributes_changed");
    private static readonly EventWord Unloaded = EventWord.Of("module_unloaded");

    /// <summary>Gets the actions that audit events can have, besides the common ones.</summary>
    public static IEnumerable<EventWord> All =>
        [.. RecordType.Actions, Call, Bound, Denied, Allowed, Created, Removed, Renamed, Changed, Read, AttributesChanged, Unloaded];

    public static void Fill(scoped in AuditEvent audit, SystemCall? call, EventDraft draft)
    {
        var values = audit.Values;
        if (audit.Subject is { } subject) FillSubject(subject, audit, draft);
        if (OutcomeOf(values) is not EventOutcome.None and var outcome) draft.Outcome = outcome;
        // If a security module has only reported a call, rules must see what the call has done.
        var isReported = (draft.Action == Allowed || draft.Action == Denied) && draft.Outcome == EventOutcome.Success;
        if (isReported && audit.HasCall && (call is not null || audit.Paths.Count > 0)) draft.Action = null;
        if (audit.Arguments is not null || (call?.Effect == CallEffect.Executes && audit.HasCall && draft.Action is null))
            (draft.Category, draft.Action) = (EventCategory.Process, EventActions.Command);
        else if (call?.Effect == CallEffect.UnloadsModule)
            (draft.Category, draft.Action) = (EventCategory.Driver, Unloaded);
        else if (draft.Category == EventCategory.None && draft.Action is null && (audit.HasCall || audit.Subject is null))
            (draft.Category, draft.Action) = OfCall(audit, call);
        FillPaths(audit, call, draft);
        SocketAddress.Fill(values[AuditKey.Saddr], isSource: call?.Effect is CallEffect.Binds or CallEffect.Accepts, draft);
    }

    private static void FillSubject(RecordType subject, scoped in AuditEvent audit, EventDraft draft)
    {
        (draft.Category, draft.Action) = (subject.Category, subject.Action);
        if (subject.Role != RecordRole.Subject) return;
        var verdict = audit.Values[AuditKey.Apparmor];
        // SELinux: "avc:  denied  { read write } for  pid=1500".
        if (audit.SubjectText.StartsWith("avc:"u8) && audit.SubjectText.IndexOf((byte)'}') is > 0 and var close
            && audit.SubjectText[..close].IndexOf((byte)'{') is > 0 and var open)
        {
            verdict = audit.SubjectText["avc:".Length..open].Trim((byte)' ');
            AuditFields.Add("permission"u8, audit.SubjectText[(open + 1)..close].Trim((byte)' '), draft);
        }

        var isPermissive = audit.Values.NumberOf(AuditKey.Permissive) == 1;
        if (verdict.SequenceEqual("denied"u8) || verdict.SequenceEqual("DENIED"u8))
            (draft.Action, draft.Outcome) = (Denied, isPermissive ? EventOutcome.Success : EventOutcome.Failure);
        else if (verdict.SequenceEqual("granted"u8) || verdict.SequenceEqual("ALLOWED"u8))
            (draft.Action, draft.Outcome) = (Allowed, EventOutcome.Success);
        else if (verdict.SequenceEqual("AUDIT"u8))
            draft.Action = Allowed;
        else if (verdict.SequenceEqual("STATUS"u8))
            (draft.Category, draft.Action) = (EventCategory.Configuration, EventActions.ConfigurationChanged);
    }

    private static (EventCategory, EventWord?) OfCall(in AuditEvent audit, SystemCall? call) => (call?.Effect, audit.Paths.Use) switch
    {
        (CallEffect.Connects or CallEffect.Accepts, _) => (EventCategory.Network, EventActions.Connected),
        (CallEffect.Binds, _) => (EventCategory.Network, Bound),
        (_, PathUse.Created) => (EventCategory.File, audit.Paths.Deleted.IsEmpty ? Created : Renamed),
        (_, PathUse.Deleted) => (EventCategory.File, Removed),
        (CallEffect.Opens, _) => (EventCategory.File, call!.OpensForWriting(audit.Values) ? Changed : Read),
        (CallEffect.Writes, _) => (EventCategory.File, Changed),
        (CallEffect.ChangesAttributes, _) => (EventCategory.File, AttributesChanged),
        _ when audit.HasCall => (EventCategory.Process, Call),
        _ => (audit.Values.Has(AuditKey.Proctitle) ? EventCategory.Process : EventCategory.File, null),
    };

    private static EventOutcome OutcomeOf(scoped in AuditValues values)
    {
        var result = values[AuditKey.Result].TrimEnd((byte)')');
        if (result.SequenceEqual("yes"u8) || result.SequenceEqual("success"u8) || result is [(byte)'1']) return EventOutcome.Success;
        if (!result.SequenceEqual("no"u8) && !result.SequenceEqual("failed"u8) && result is not [(byte)'0']) return EventOutcome.None;
        // Most programs do not wait for a connection, so the call ends before its result is known.
        var error = values[AuditKey.Exit];
        return error.SequenceEqual("-115"u8) || error.StartsWith("EINPROGRESS"u8) ? EventOutcome.Unknown : EventOutcome.Failure;
    }

    private static void FillPaths(scoped in AuditEvent audit, SystemCall? call, EventDraft draft)
    {
        AuditValues values = audit.Values, file = audit.Paths.File;
        var isNew = audit.Paths.Use == PathUse.Created;
        var path = file.Has(AuditKey.Name)
            ? AuditPaths.Resolve(file[AuditKey.Name], DirectoryOf(audit, call, isNew))
            : values[values.Has(AuditKey.Path) ? AuditKey.Path : AuditKey.Name];
        AuditFields.Set(EventField.FilePath, path, draft);
        var isRenamed = isNew && !audit.Paths.Deleted.IsEmpty;
        AuditFields.Add("path_type"u8, isRenamed ? """["DELETE","CREATE"]"""u8 : file[AuditKey.Nametype], draft);
        AuditFields.Add("owner"u8, file[AuditKey.OuidName], draft);
        if (isNew) AuditFields.Add("old_path"u8, AuditPaths.Resolve(audit.Paths.Deleted, DirectoryOf(audit, call, isNew: false)), draft);
    }

    /// <summary>Many hosts exclude CWD records. For names without a slash, the parent is the working directory.</summary>
    private static ReadOnlySpan<byte> DirectoryOf(scoped in AuditEvent audit, SystemCall? call, bool isNew)
    {
        if (call?.UsesWorkingDirectory(audit.Values, isNew) == false) return [];
        if (audit.Values.Has(AuditKey.Cwd)) return audit.Values[AuditKey.Cwd];
        return audit.Paths.File[AuditKey.Name].Contains((byte)'/') || audit.Paths.Deleted.Contains((byte)'/') ? [] : audit.Paths.Parent;
    }
}
