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
        massif check-config d/nodes/core2/node.yaml >plain
        grep -o 'packed: [A-Za-z0-9+/=]*' k/configmaps.yaml >d/nodes/core2/rules.yaml
        massif check-config d/nodes/core2/node.yaml | diff plain -
        { massif domain kubernetes --out k --domain d --node operator 2>&1 || true; } | grep 'no keys of "operator"'
        """);

    [ToolFact("helm")]
    [Trait(Tier.Name, Tier.System)]
    public async Task Settings_that_a_pod_cannot_meet_are_named_until_the_values_provide_for_them() => await RunAsync("""
        chart=$PWD/packaging/helm/massif
        cd "$1"
        massif init d
        archive='{limit_gib: 200, cold: {url: "s3://logs/cold", key_file: /etc/massif/cold.key}}'
        sed -i "s|^core:$|&\n  archive: $archive|" d/nodes/core1/node.yaml
        massif domain kubernetes --out k --domain d 2>warnings
        if helm template "$chart" -f k/values.yaml 2>errors; then exit 1; fi
        for file in warnings errors; do
            [[ $(grep -cE 'core1: .*(size limits add up|/etc/massif/cold.key|credentials)' $file) == 3 ]]
        done
        helm template "$chart" -f k/values.yaml --set nodes.core1.storage=0.25Ti,cold.keySecret=key,cold.credentialsSecret=s3 >all
        [[ $(grep -c 'mountPath":"/etc/massif"' all) == 4 && $(grep -c 'envFrom: .*"s3"' all) == 4 ]]
        """);

    [ToolFact("helm")]
    [Trait(Tier.Name, Tier.System)]
    public async Task Nodes_get_the_service_accounts_of_their_roles() => await RunAsync("""
        chart=$PWD/packaging/helm/massif
        cd "$1"
        cat >own.yaml <<END
        roles: {core: {serviceAccount: {name: cores, annotations: {eks.amazonaws.com/role-arn: cold}}}}
        nodes:
          core1: {role: core, needs: {storageMi: 1, paths: [], credentials: true}}
          core2: {role: core}
          edge1: {role: edge, watchPods: true, serviceAccount: {name: existing, create: false}}
          relay1: {role: relay}
        backup: {enabled: true, operatorSecret: operator, volume: {emptyDir: {}}, serviceAccount: {name: cores}}
        END
        helm template "$chart" -f own.yaml >all
        [[ $(grep -c 'serviceAccountName: "cores"' all) == 3 && $(grep -c 'serviceAccountName: "default"' all) == 1 ]]
        [[ $(grep -c '^metadata: {name: "cores".*role-arn":"cold"' all) == 1 && $(grep -c '^metadata: {name: "existing"' all) == 0 ]]
        grep 'kind: ServiceAccount, name: "existing"' all
        if helm template "$chart" -f own.yaml --set nodes.core2.serviceAccount.annotations.a=b 2>errors; then exit 1; fi
        grep 'core2: the service account cores has other annotations' errors
        """);

    [ToolFact("helm")]
    [Trait(Tier.Name, Tier.System)]
    public async Task The_usual_values_reach_every_object_and_pod_but_no_selector() => await RunAsync("""
        chart=$PWD/packaging/helm/massif
        cd "$1"
        massif init d
        massif domain kubernetes --out k --domain d --inline
        [[ ! -e k/configmaps.yaml ]]
        cat >own.yaml <<END
        image: {digest: "sha256:$(printf '%064d' 7)"}
        commonLabels: {team: security}
        userId: 1000680000
        defaults: {podLabels: {tier: pod}, affinity: {nodeAffinity: {}}}
        nodes: {console1: {role: console, ports: [{port: 443}], ingress: {host: massif.example}}}
        backup: {enabled: true, operatorSecret: operator, volume: {nfs: {server: nas, path: /massif}}}
        END
        helm lint --strict "$chart" -f k/values.yaml -f own.yaml --set restore.enabled=true
        helm template "$chart" -f k/values.yaml -f own.yaml >all
        pods=$(grep -cE '^kind: (StatefulSet|Job|CronJob)' all)
        for text in 'image: .*@sha256:0*7"' 'runAsUser: 1000680000' '"tier":"pod"' nodeAffinity '"limits":{"memory"'; do
            [[ $(grep -c "$text" all) == "$pods" ]]
        done
        [[ $(grep -cE '^(metadata|  labels):.*"team":"security"' all) == $(grep -c '^kind: ' all) ]]
        if grep -E '^ *(podS|s)elector:.*(team|tier)|BEGIN PRIVATE KEY' all; then exit 1; fi
        grep -A2 'kind: ConfigMap' all | grep 'name: core1-files'
        if helm template "$chart" -f k/values.yaml -f own.yaml --set 'nodes.console1.ports[0].port=7700'; then exit 1; fi
        helm template "$chart" -f k/values.yaml -f own.yaml --set restore.enabled=true >all
        grep 'suspend: true' all
        if grep helm.sh/hook all; then exit 1; fi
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
    public Task On_Kubernetes_no_disruption_loses_or_doubles_a_line() =>
        RunScenarioAsync("kill_pods hold_core drain_node roll_back audit restore_domain");

    [ToolFact("kubelet", asRoot: true, also: "helm")]
    [Trait(Tier.Name, Tier.Deep)]
    public Task On_Kubernetes_no_change_of_the_domain_loses_or_doubles_a_line() =>
        RunScenarioAsync("join_by_token lose_volume upgrade_all audit");

    public void Dispose() => _directory.Dispose();

    /// <summary>Runs some steps of the scenario on a new cluster. On a busy machine, all of them exceed the time limit of a test.</summary>
    private Task RunScenarioAsync(string steps) => RunAsync($"""
        here=$PWD/tests/Packaging.Tests/Kubernetes
        "$here/../make-debian-root"
        "$here/images" .build/debian-root "$2" "$1/images"
        "$here/cluster" "$1/cluster" "$1/images" "$here/scenario" install_domain start_load {steps}
        """);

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
