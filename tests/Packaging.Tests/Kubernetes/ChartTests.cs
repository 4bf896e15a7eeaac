namespace Massif.Packaging.Tests;

[Collection(Packages.Collection)]
public sealed class ChartTests(Packages packages) : IDisposable
{
    private readonly TemporaryDirectory _directory = new();

    [ToolFact("helm")]
    [Trait(Tier.Name, Tier.System)]
    public async Task The_export_of_a_plain_domain_renders_and_has_only_the_keys_of_nodes() => await RunAsync($$"""
        chart=$PWD/packaging/helm/massif
        cd "$1"
        massif init d --gateways 1
        massif domain kubernetes --out k --domain d 2>warnings
        grep loopback warnings
        grep 'one point of compromise' warnings
        [[ $(stat -c %a k/secrets.yaml) == 600 ]]
        [[ $(grep -rlF "$(base64 -w0 d/nodes/core1/key.pem)" k) == k/secrets.yaml ]]
        if grep -rF -e PRIVATE -e "$(base64 -w0 d/ca.key)" -e "$(base64 -w0 d/clients/operator/key.pem)" k; then exit 1; fi
        helm lint --strict "$chart" -f k/values.yaml --set agent.enabled=true,agent.joinSecret=join,monitor.podMonitor=true
        [[ $(helm template "$chart" -f k/values.yaml | grep -c 'image: .*:{{Packages.Version}}"') == 9 ]]
        helm template "$chart" -f k/values.yaml --set 'nodes.edge1.ports[0].port=5514' | grep '"port":5514.*from: .."podSelector'
        if helm template "$chart" -f k/values.yaml --set nodes.core1.storrage=1Gi; then exit 1; fi
        massif domain kubernetes --out k --domain d --node core2
        [[ $(grep -c 'kind: Secret' k/secrets.yaml) == 1 ]]
        { massif domain kubernetes --out k --domain d --node operator 2>&1 || true; } | grep 'no keys of "operator"'
        """);

    [Fact]
    [Trait(Tier.Name, Tier.System)]
    public async Task Only_the_named_group_may_read_a_key() => await RunAsync("""
        massif init "$1/d"
        cd "$1/d/nodes/edge1"
        chmod 440 key.pem bouncers.key
        MASSIF_KEY_GROUP=$(id -g) massif check-config node.yaml
        if MASSIF_KEY_GROUP=$(($(id -g) + 1)) massif check-config node.yaml; then exit 1; fi
        chmod 444 key.pem
        if MASSIF_KEY_GROUP=$(id -g) massif check-config node.yaml; then exit 1; fi
        """);

    [ToolFact("kubelet", asRoot: true, also: "helm")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task On_Kubernetes_no_disruption_loses_or_doubles_a_line() => await RunAsync("""
        here=$PWD/tests/Packaging.Tests/Kubernetes
        "$here/../make-debian-root"
        "$here/images" .build/debian-root "$2" "$1/images"
        "$here/cluster" "$1/cluster" "$1/images" "$here/scenario"
        """);

    public void Dispose() => _directory.Dispose();

    private async Task RunAsync(string script)
    {
        var work = Directory.CreateDirectory(_directory["work"]).FullName;
        if (Environment.GetEnvironmentVariable("MASSIF_TEST_PROGRAM") is not { Length: > 0 } program)
        {
            program = Directory.CreateDirectory(_directory["program"]).FullName;
            await Bash.RunAsync("""tar -xf "$1" -C "$2" --strip-components 1""", await packages.FileAsync("*.tar.gz"), program);
        }

        await Bash.RunAsync($"PATH=$2:$PATH\n{script}", work, program);
    }
}
