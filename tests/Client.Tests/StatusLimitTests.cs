using System.Text.Json;
using Massif.Domain;

namespace Massif.Client.Tests;

public sealed class StatusLimitTests
{
    private const int MaxOutputs = DomainDescription.OutputsMax + (DomainTenant.MaxCount * Contracts.OutputList.OutputsOfTenantMax);

    [Theory]
    [InlineData(MaxOutputs, true)]
    [InlineData(MaxOutputs + 1, false)]
    public void A_status_with_too_many_outputs_is_invalid(int count, bool isValid)
    {
        using var status = JsonDocument.Parse($"{{\"outputs\":[{string.Join(',', Enumerable.Repeat("{}", count))}]}}");
        Assert.Equal(isValid, ClientJsonContext.TryRead(status) is not null);
    }
}
