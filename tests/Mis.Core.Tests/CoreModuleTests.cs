using System.Reflection;
using Massif.Contracts;

namespace Massif.Mis.Core.Tests;

public sealed class CoreModuleTests
{
    [Fact]
    public void Every_module_is_listed_once_in_CoreModules() => Assert.Equal(
        typeof(CoreModule).Assembly.GetTypes().Where(type => type.IsSubclassOf(typeof(CoreModule))).Select(type => type.Name).Order(),
        CoreModules.Create().Select(module => module.GetType().Name).Order());

    [Fact]
    public async Task Every_endpoint_of_the_contracts_is_served_by_one_module()
    {
        using var domain = new ApiDomain();
        var model = new FakeReplica("core1");
        await using var api = await CoreApi.StartAsync(OwnAddress.AnyPort, domain.Identity("core1"), domain.Trust, model);
        var declared = typeof(ApiEndpoint).Assembly.GetTypes()
            .SelectMany(type => type.GetProperties(BindingFlags.Public | BindingFlags.Static))
            .Where(property => property.PropertyType.IsAssignableTo(typeof(ApiEndpoint)))
            .Select(property => ((ApiEndpoint)property.GetValue(null)!).Id);
        Assert.Equal(declared.Order(), api.Endpoints.Select(endpoint => endpoint.Id).Order());
    }
}
