using Massif.Outputs.Formats;

namespace Massif.Outputs.Tests.Formats;

public sealed class LeefFormatTests
{
    private readonly LeefFormat _format = new();

    [Fact]
    public void A_login_has_the_predefined_keys()
    {
        var (header, pairs) = Read(Samples.Format(_format, Samples.FailedLogin)[0]);
        Assert.Equal(["LEEF:2.0", "Massif", "Massif", "login_failure", "x09"], header.Where((_, at) => at != 3));
        Assert.Equal(("203.0.113.7", "51022", "root", "2"), (pairs["src"], pairs["srcPort"], pairs["usrName"], pairs["sev"]));
        Assert.Equal(("Nov 20 2026 12:00:01.000 GMT", "MMM dd yyyy HH:mm:ss.SSS z"), (pairs["devTime"], pairs["devTimeFormat"]));
        Assert.Equal("1795177800000", pairs["massifArrival"]);
        Assert.Equal("edge1/7/1/0", pairs["massifId"]);
    }

    [Fact]
    public void A_tab_in_a_value_does_not_add_a_key()
    {
        var (_, pairs) = Read(Samples.Format(_format, "<13>Nov 20 12:00:01 h app: x\tsrc=192.0.2.1\nnext | a=b")[0]);
        Assert.False(pairs.ContainsKey("src"));
        Assert.Equal(@"x\tsrc=192.0.2.1\nnext | a=b", pairs["msg"]);
    }

    // A key that stands there twice would make this fail, as it would confuse QRadar.
    private static (string[] Header, Dictionary<string, string> Pairs) Read(string record)
    {
        var parts = record.Split('|', 7);
        return (parts[..6], parts[6].Split('\t').Select(pair => pair.Split('=', 2)).ToDictionary(pair => pair[0], pair => pair[1]));
    }
}
