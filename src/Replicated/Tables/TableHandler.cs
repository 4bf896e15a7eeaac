using Massif.Cep;
using Massif.Cep.Schedules;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query.Tables;
using Massif.Replicated.Decisions;
using Massif.Replicated.Detection;

namespace Massif.Replicated.Tables;

/// <summary>Uploads, replaces and removes a lookup table. Searches see the old rows until the last part has been checked.</summary>
internal sealed class TableHandler(
    DomainDescription domain, AgreedTables tables, Correlation correlation, Func<RuleDefinition, bool> actsWithoutApproval)
    : DecisionHandler<TableHandler.Request>(DecisionKind.Tables, tables.Name)
{
    private IEnumerable<ScheduledSearch> Searches => correlation.Rules.Rules.Select(rule => rule.Search).OfType<ScheduledSearch>();

    protected override Request? Parse(string text, ConfigErrors errors)
    {
        if (TableEdit.Parse(text, errors) is not { } edit) return null;
        try
        {
            if (LookupTable.CheckName(edit.Name) is { } error) throw new FormatException(error);
            return edit.Part is { } part ? ReadPart(edit, part) : new(edit);
        }
        catch (FormatException invalid)
        {
            errors.Add(Kind, 0, "", invalid.Message);
            return null;
        }
    }

    /// <summary>An analyst may only propose blocks, and must not order them through a table.</summary>
    protected override Permission? Requires(Request request, SignedText decision)
    {
        var automatic = correlation.Rules.WithSources(actsWithoutApproval);
        var automaticIds = automatic.Select(rule => rule.Id).ToHashSet(StringComparer.Ordinal);
        var readers = ReadersOf(request.Edit.Name).Select(search => search.Definition).Concat(TestersOf(request.Edit.Name));
        return readers.FirstOrDefault(rule => automaticIds.Contains(rule.Id)) is { } reader
            ? Row.For("automatic") with
            {
                Reason = $"the rule {reader.Id} depends on this table and acts without approval, so it requires an operator",
            }
            : null;
    }

    protected override Rejection? Validate(Request request, DecisionContext context)
    {
        var name = request.Edit.Name;
        var current = tables.Current.Find(name);
        if (request.Edit.Replaces != (current?.Info.Revision ?? ""))
            return new(RejectionCodes.Conflict, $"the table {name} was changed by somebody else in the meantime; try again");
        if (request.Edit.Part is null) return Rejection.Invalid(current is null ? $"there is no table '{name}'" : WhyNeeded(current.Info));
        if (request.Content is null)
            return new(RejectionCodes.Conflict, $"another upload has displaced the earlier parts of the table {name}; try again");
        var error = tables.CheckReplace(name, request.Content.Length, isFromRule: false);
        return Rejection.Invalid(error ?? (request.Table is { } next ? WhyIncomplete(next) : null));
    }

    protected override IReadOnlyList<Change> Describe(Request request)
    {
        var name = request.Edit.Name;
        if (request.Content is null) return [Change.Of(TableEdit.Removed, ("name", name))];
        if (request.Table is null) return [Change.Of(TableEdit.Uploaded, ("name", name), ("bytes", request.Content.Length))];
        var code = request.Edit.Replaces == "" ? TableEdit.Added : TableEdit.Updated;
        return [Change.Of(code, ("name", name), ("rows", request.Table.Count))];
    }

    protected override void Apply(Request request, DecisionContext context, PastDecision entry)
    {
        if (request.Table is { } table) tables.Replace(table, entry.Time, entry.Operator, rule: null);
        else if (request.Content is { } content) tables.Keep(new(request.Edit.Name, request.Edit.Part!.Revision, content));
        else tables.Remove(request.Edit.Name);
    }

    private List<ScheduledSearch> ReadersOf(string table) => [.. Searches.Where(search => search.Lookups.Contains(table))];

    private IEnumerable<RuleDefinition> TestersOf(string table) =>
        correlation.Rules.Rules.Where(rule => tables.AreListed && rule.Listed.Contains(table)).Select(rule => rule.Definition);

    // A table that a rule still fills comes back as soon as a lookup needs it.
    private string? WhyNeeded(TableInfo table) => TestersOf(table.Name).FirstOrDefault() is { } tester
        ? $"the rule {tester.Id} tests the table {table.Name}; change or remove the rule first"
        : !Searches.Any(search => search.Schedule.Into == table.Name) && ReadersOf(table.Name) is [var reader, ..]
            ? $"the rule {reader.Definition.Id} reads the table {table.Name}; change or remove the rule first"
            : null;

    private string? WhyIncomplete(LookupTable next)
    {
        foreach (var reader in ReadersOf(next.Name))
        {
            var lost = reader.FindLostColumns([.. tables.Current.Tables], next, domain.Has(Feature.ExactStages));
            if (lost.Count == 0) continue;
            var columns = string.Join(", ", lost.Select(column => $"'{column}'"));
            return $"the rule {reader.Definition.Id} reads {columns}, which the new table lacks; change or remove the rule first";
        }

        return null;
    }

    private Request ReadPart(TableEdit edit, TablePart part)
    {
        if (part.Revision.Length != LookupTable.RevisionLength) throw new FormatException("the revision is not the hash of a table");
        if (ContentBefore(edit.Name, part) is not { } before) return new(edit);
        if (before.Length + part.Content.Length > LookupTable.BytesMax)
            throw new FormatException($"a table can have {LookupTable.BytesMax >> 20} MiB");
        byte[] content = [.. before, .. part.Content];
        if (part.More) return new(edit, content);
        var table = LookupTable.Read(edit.Name, content);
        return table.Revision == part.Revision ? new(edit, content, table) : throw new FormatException("the content has another revision");
    }

    private byte[]? ContentBefore(string name, TablePart part)
    {
        if (part.Offset == 0) return [];
        var upload = tables.Current.Uploads.Find(one => one.Name == name && one.Revision == part.Revision);
        return upload?.Content.Length == part.Offset ? upload.Content : null;
    }

    /// <summary>A decision, with the content up to the end of its part if the cores have it, and the table if that is all.</summary>
    internal sealed record Request(TableEdit Edit, byte[]? Content = null, LookupTable? Table = null);
}
