using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>Writes the messages of the input, which <c>configs/parsers/integrity.yaml</c> reads. None has a file's contents.</summary>
/// <param name="options">The settings.</param>
/// <param name="changes">The changes that it will be asked for.</param>
/// <param name="now">The time, nanoseconds since 1970 UTC.</param>
internal sealed class ChangeMessages(IntegrityOptions options, IReadOnlyList<FileChange> changes, long now)
{
    private readonly AuditTrail _audit = new(options.AuditLog, changes);
    private readonly PackageActivity _packages = new(options.SystemRoot, now);
    private readonly AccountNames _names = new();

    public static byte[] OfLostBaseline(string reason) => Write("baseline_lost", json => json.WriteString("reason", reason));

    public static byte[] Of(BlindSpot spot) => Write("not_watched", json =>
    {
        json.WriteString("path", RawText.Show(spot.Path));
        json.WriteString("reason", spot.Reason);
    });

    public byte[] Of(FileChange change) => Write(change.Old is null ? "created" : change.New is null ? "deleted" : "changed", json =>
    {
        json.WriteString("path", RawText.Show(change.Last.Path));
        if (change is { Old: { } before, New: { } after }) json.WriteString("changes", string.Join(' ', after.DifferencesTo(before)));
        if (change.New is { } entry) WriteEntry(json, "", entry);
        if (change.Old is { } old) WriteEntry(json, "old_", old);
        if (_audit.AuthorOf(change) is { } author) WriteAuthor(json, author);
        if (_packages.ManagerAt(TimeOf(change)) is { } manager) json.WriteString("package_manager", manager);
    });

    private static byte[] Write(string action, Action<Utf8JsonWriter> writeFields)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes, new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping }))
        {
            json.WriteStartObject();
            json.WriteString("action", action);
            writeFields(json);
            json.WriteEndObject();
        }

        return bytes.WrittenSpan.ToArray();
    }

    // A deletion leaves its time on the nearest directory that remains.
    private long TimeOf(FileChange change) =>
        (change.New ?? WatchScope.WithParents(change.Last.Path).Skip(1).Select(OpenEntry.StatusOf).OfType<FileEntry>().FirstOrDefault())
        ?.Stamp.Changed ?? now;

    private void WriteEntry(Utf8JsonWriter json, string prefix, FileEntry entry)
    {
        json.WriteString(prefix + "type", entry.Type);
        json.WriteString(prefix + "owner", _names.OfUser(entry.Owner));
        json.WriteString(prefix + "group", _names.OfGroup(entry.Group));
        json.WriteString(prefix + "mode", Convert.ToString(entry.Permissions, 8).PadLeft(4, '0'));
        if (entry.IsLink) json.WriteString(prefix + "target", RawText.Show(entry.Target));
        if (entry.IsFile) json.WriteNumber(prefix + "size", entry.Stamp.Bytes);
        if (entry is { IsFile: true, Digest.Length: > 0 }) json.WriteString(prefix + "sha256", entry.Digest);
    }

    private void WriteAuthor(Utf8JsonWriter json, ChangeAuthor author)
    {
        if (author.User is { } user) json.WriteString("user", _names.OfUser(user));
        if (author.LoginUser is { } login) json.WriteString("login_user", _names.OfUser(login));
        if (author.ProcessId is { } process) json.WriteNumber("pid", process);
        json.WriteString("program", RawText.Show(author.Program));
    }
}
