using System.Text;
using Massif.Get.Definitions;

namespace Massif.Get.Tests.Definitions;

public sealed class TimeTargetTests
{
    [Theory]
    [InlineData("iso", "2026-12-01 10:00:00", "| UTC| IST| ChST| ACWST| +0100| +01:00| +0100 CET| +0100 (CET)| GMT+1", true)]
    [InlineData("auto", "2026-12-01 10:00:00.25", "|z| utc| BRT| -0300 BRT| +0000 UTC", true)]
    [InlineData("bsd", "Tue Dec  1 10:00:00", "| 2026| CET 2026| IST 2026", true)]
    [InlineData("clf", "01/Dec/2026:10:00:00", "| +0100|.250|.250 +0100| CET", true)]
    [InlineData("iso", "2026-12-01 10:00:00", " 192.0.2.1| ::1| web| WEB| GET| POST| 443| UTC x| UTC ::1| [812]| a=b", false)]
    [InlineData("auto", "2026-12-01 10:00:00.25", " spid57| Backup| CET Logon|,x", false)]
    [InlineData("clf", "01/Dec/2026:10:00:00", " 192.0.2.1| +0100 192.0.2.1| +0100] [x", false)]
    [InlineData("unix", "1796119200", " 10.0.0.1", false)]
    public void Only_a_time_zone_can_follow_the_time(string format, string time, string endings, bool expected)
    {
        var target = FieldTarget.Parse($"@timestamp {format}", new Dictionary<string, ValueTable>(), out _)!;
        foreach (var ending in endings.Split('|'))
            Assert.Equal((ending, expected), (ending, target.Accepts(Encoding.UTF8.GetBytes(time + ending))));
    }
}
