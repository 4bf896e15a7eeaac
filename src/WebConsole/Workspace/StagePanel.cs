using Massif.Client.Queries;
using Massif.Query.Stages;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>Runs a panel whose query has stages.</summary>
internal static class StagePanel
{
    /// <summary>Returns the result for the events that the filters of the panel and the dashboard select.</summary>
    public static async Task<PanelResult> RunAsync(
        UserClient client, Panel panel, StagePlan plan, EventSelection events, CancellationToken cancel)
    {
        var isChart = panel.Chart is not (PanelChart.Table or PanelChart.Number);
        var request = events.Table(plan, isChart ? ResultTable.MaxRows : panel.Limit) with { IsUrgent = true };
        var answer = await client.SearchAsync(request, cancel);
        if (answer.Read() is not { } response) return new(answer.Error ?? "The response of the cores is invalid.", []);
        var (table, query) = (new ResultTable(plan, response, events), Condition.ParseWithStages(panel.Search));
        if (panel.Chart == PanelChart.Number && table.Number is null)
            return new("A number needs one row with one numeric column, as in: stats sum(network.bytes)", []);

        // Whether a result can be drawn depends on its values, so the panel falls back to its first rows.
        var chart = isChart && table.Rows.Count > 0 ? ResultChart.Of(table, panel.Kind, events.Span, panel.Limit) : null;
        if (chart is { Data: null } && table.Rows.Count > panel.Limit)
            table = new(plan, response with { Rows = [.. table.Rows.Take(panel.Limit)], More = true }, events);
        return new(null, chart?.Data?.Series ?? [])
        {
            Table = table,
            Chart = chart?.Data,
            Answer = answer,
            Link = (panel.Chart == PanelChart.Number ? table.NumberLink : null) ?? events.Link(stages: plan.Text),
            Warnings = [.. query.Hints.Select(hint => hint.Message), .. table.Notes, .. chart?.Notes ?? []],
            FieldCheck = new ResultCheck(client.SearchAsync).WarnAsync(query, request, answer, cancel),
        };
    }
}
