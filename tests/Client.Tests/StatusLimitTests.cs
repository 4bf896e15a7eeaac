using System.Text.Json;
using Massif.Domain;

namespace Massif.Client.Tests;

public sealed class StatusLimitTests
{
    [Theory]
    [InlineData(DomainDescription.OutputsMax, true)]
    [InlineData(DomainDescription.OutputsMax + 1, false)]
    public void A_status_with_too_many_outputs_is_invalid(int count, bool isValid)
    {
        using var status = JsonDocument.Parse($"{{\"outputs\":[{string.Join(',', Enumerable.Repeat("{}", count))}]}}");
        Assert.Equal(isValid, ClientJsonContext.TryRead(status) is not null);
    }
}
