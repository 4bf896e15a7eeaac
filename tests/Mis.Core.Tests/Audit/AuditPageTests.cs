using System.Text;
using System.Text.RegularExpressions;
using Massif.Mis.Core.Audit.Reports;

namespace Massif.Mis.Core.Tests.Audit;

/// <summary>The audit report as an auditor sees it.</summary>
public sealed class AuditPageTests
{
    [Fact]
    public void A_name_that_a_sender_chose_is_shown_as_text_and_in_ASCII()
    {
        var table = new AuditTable("sources", "Sources", "host");
        table.Add("<script>alert('Müller')</script>");

        var page = PageOf(table);
        Assert.Contains("&lt;script&gt;", page, StringComparison.Ordinal);
        Assert.DoesNotContain("<script", page, StringComparison.Ordinal);
        Assert.True(Ascii.IsValid(page));
    }

    [Theory]
    [InlineData(false, false, "None recorded")]
    [InlineData(true, false, "is incomplete")]
    [InlineData(true, true, "is an excerpt")]
    public void A_list_without_rows_says_that_nothing_was_recorded_only_if_it_is_whole(bool isCut, bool isExcerpt, string remark)
    {
        string[] remarks = ["None recorded", "is incomplete", "is an excerpt"];
        var page = PageOf(new("reads", "Reads", "who") { IsCut = isCut, IsExcerpt = isExcerpt });
        Assert.Equal([remark], remarks.Where(one => page.Contains(one, StringComparison.Ordinal)));
    }

    [Fact]
    public void Headings_and_flags_are_words_and_an_unknown_value_is_blank()
    {
        var table = new AuditTable("people", "People", "id sign_ins ever_deleted_early");
        table.Add("a", 1234, true);
        table.Add("b", null, false);

        var cells = Regex.Matches(PageOf(table), "<t[hd](?: [^>]*)?>([^<]*)<");
        Assert.Equal(["ID", "Sign-ins", "Ever deleted early", "a", "1234", "yes", "b", "", "no"], cells.Select(one => one.Groups[1].Value));
    }

    private static string PageOf(AuditTable table)
    {
        var time = DateTimeOffset.UnixEpoch;
        return new AuditDocument(new("test", "default", time, time, time, [], []), [new("part", "Part", "", "", "", "", [table])]).ToHtml();
    }
}
