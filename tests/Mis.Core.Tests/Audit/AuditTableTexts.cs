using Massif.Mis.Core.Audit.Reports;

namespace Massif.Mis.Core.Tests.Audit;

internal static class AuditTableTexts
{
    /// <summary>Returns some cells of each row, separated by spaces.</summary>
    public static List<string> Texts(this AuditTable table, params string[] columns) =>
        table.Rows.ConvertAll(row => string.Join(' ', columns.Select(column => row[column])));
}
