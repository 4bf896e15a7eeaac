using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Massif.Contracts;
using Massif.Ledger;

namespace Massif.Mis.Core.Audit.Reports;

/// <summary>A part of the report, with what its figures mean and the controls that they support.</summary>
internal sealed record AuditPart(
    string Id, string Title, string Meaning, string Iso27001, string PciDss, string Nis2, IReadOnlyList<AuditTable> Tables);

/// <summary>Writes a report as JSON and as HTML. Both are ASCII, and equal on all cores.</summary>
internal sealed record AuditDocument(AuditSummary Summary, IReadOnlyList<AuditPart> Parts)
{
    private const string Disclaimer = "This report claims no compliance. It names the controls for which its figures can be evidence; "
        + "only an assessor can judge whether a control is met. Regulation 2024/2690 binds only the digital providers that it names.";

    private const string Signature = "Each signing core computed this page from its own ledger and archive; the requester chose only the "
        + "period. The signatures establish that enough cores recorded these figures, not that senders told the truth. Check the file "
        + "with: massif verify FILE --policy ledger.policy. It must print VALID: audit report. Get the policy from a source you trust.";

    private const string Head = """
        <!doctype html>
        <html lang="en"><head><meta charset="utf-8"><title>Audit report</title>
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
        <style>
        body { max-width: 1400px; margin: auto; padding: 20px; font: 13px/1.45 system-ui, sans-serif; }
        .long { min-width: 16em; overflow-wrap: anywhere; } .short { white-space: nowrap; }
        table { width: 100%; border-collapse: collapse; } tr { break-inside: avoid; } h2, h3 { break-after: avoid; }
        th, td { padding: 3px 10px 3px 0; border-top: 1px solid #dde1e7; text-align: left; vertical-align: top; }
        .missing { color: #b3261e; font-weight: 600; }
        </style></head><body>

        """;

    private const int MaxShortCell = 26; // Times, IDs and most names stay on one line.

    private static readonly JsonSerializerOptions Json = new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    public string ToJson()
    {
        var json = JsonSerializer.SerializeToNode(Summary, Json)!;
        json["kind"] = "audit_report";
        json["complete"] = Summary.Missing.Count == 0;
        json["disclaimer"] = Disclaimer;
        json["parts"] = JsonSerializer.SerializeToNode(Parts, Json);
        return json.ToJsonString();
    }

    public string ToHtml()
    {
        var html = new StringBuilder(Head).Append(AuditFile.Heading).Append("</h1>\n");
        Add("p", $"Domain {Summary.Domain}, tenant {Summary.Tenant}, from {AuditTable.TextOf(Summary.Since)} to "
            + $"{AuditTable.TextOf(Summary.Until)}. What the cores ordered after {AuditTable.TextOf(Summary.AsOf)} is not included.");
        Add("p", Disclaimer);
        foreach (var missing in Summary.Missing) Add("p", $"INCOMPLETE: {missing}", " class=\"missing\"");
        foreach (var note in Summary.Notes) Add("p", note);
        foreach (var part in Parts)
        {
            Add("h2", part.Title);
            Add("p", part.Meaning);
            Add("p", $"Supports ISO/IEC 27001:2022 Annex A {part.Iso27001}; PCI DSS 4.0.1 {part.PciDss}; NIS2 Directive 2022/2555 "
                + $"Art. 21(2)(b), with Implementing Regulation 2024/2690 Annex {part.Nis2}.");
            foreach (var table in part.Tables) AddTable(table);
        }

        Add("h2", "What the signatures establish");
        Add("p", Signature);
        return html.Append("</body></html>\n").ToString();

        void AddTable(AuditTable table)
        {
            Add("h3", table.Title);
            if (table is { IsCut: true, IsExcerpt: true }) Add("p", "This list is an excerpt.");
            else if (table.IsCut) Add("p", "This list is incomplete.", " class=\"missing\"");
            else if (table.Rows.Count == 0) Add("p", "None recorded.");
            if (table.Rows.Count == 0) return;
            html.Append("<table><thead><tr>");
            foreach (var column in table.Columns) Add("th", HeadingOf(column));
            html.Append("</tr></thead>");
            foreach (var row in table.Rows)
            {
                html.Append("<tr>");
                foreach (var text in row.Values.Select(TextOf))
                    Add("td", text, text.Length > MaxShortCell ? " class=long" : " class=short");
                html.Append("</tr>");
            }

            html.Append("</table>\n");
        }

        void Add(string tag, string text, string attributes = "") =>
            html.Append(CultureInfo.InvariantCulture, $"<{tag}{attributes}>{HtmlEncoder.Default.Encode(text)}</{tag}>\n");
    }

    private static string HeadingOf(string column)
    {
        var words = column.Replace("sign_in", "sign-in", StringComparison.Ordinal).Replace('_', ' ');
        return column == "id" ? "ID" : char.ToUpperInvariant(words[0]) + words[1..];
    }

    private static string TextOf(object? cell) => cell switch
    {
        true => "yes",
        false => "no",
        _ => Convert.ToString(cell, CultureInfo.InvariantCulture) ?? "",
    };
}
