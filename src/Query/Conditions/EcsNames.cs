namespace Massif.Query;

/// <summary>The field names of the Elastic Common Schema. They decide which rules are valid, so a released level fixes them.</summary>
internal static class EcsNames
{
    private const int LengthMax = 255; // Of a label's name.

    // SET: MEMBERS. The first set is the root. "geo>" nests the set geo, and "parent>process" nests process under another name.
    private const string Table = """
        : agent> client>source cloud> container> data_stream> destination>source device> dll> dns> ecs> email> error> event> faas> file>
          group> host> http> log> network> observer> orchestrator> organization> package> process> registry> related> rule> server>source
          service> source> span> threat> tls> trace> transaction> url> user> user_agent> volume> vulnerability>
        agent: build.original ephemeral_id id name type version
        as: number organization.name
        cloud: account.id account.name availability_zone instance.id instance.name machine.type origin>cloud project.id project.name
          provider region service.name target>cloud
        code_signature: digest_algorithm exists flags signing_id status subject_name team_id thumbprint_sha256 timestamp trusted valid
        container: cpu.usage disk.read.bytes disk.write.bytes id image.hash> image.name image.tag labels memory.usage name
          network.egress.bytes network.ingress.bytes runtime security_context.privileged
        data_stream: dataset namespace type
        device: id manufacturer model.identifier model.name serial_number
        dll: code_signature> hash> name path pe>
        dns: answers answers.class answers.data answers.name answers.ttl answers.type header_flags id op_code question.class question.name
          question.registered_domain question.subdomain question.top_level_domain question.type resolved_ip response_code type
        ecs: version
        elf: architecture byte_order cpu_type creation_date exports go_import_hash go_imports go_imports_names_entropy
          go_imports_names_var_entropy go_stripped header.abi_version header.class header.data header.entrypoint header.object_version
          header.os_abi header.type header.version import_hash imports imports_names_entropy imports_names_var_entropy sections
          sections.chi2 sections.entropy sections.flags sections.name sections.physical_offset sections.physical_size sections.type
          sections.var_entropy sections.virtual_address sections.virtual_size segments segments.sections segments.type shared_libraries
          telfhash
        email: attachments attachments.file.extension attachments.file.hash> attachments.file.mime_type attachments.file.name
          attachments.file.size bcc.address cc.address content_type delivery_timestamp direction from.address local_id message_id
          origination_timestamp reply_to.address sender.address subject to.address x_mailer
        error: code id message stack_trace type
        event: action agent_id_status category code created dataset duration end hash id ingested kind module original outcome provider
          reason reference risk_score risk_score_norm sequence severity start timezone type url
        faas: coldstart execution id name trigger.request_id trigger.type version
        file: accessed attributes code_signature> created ctime device directory drive_letter elf> extension fork_name gid group hash> inode
          macho> mime_type mode mtime name owner path pe> size target_path type uid x509>
          origin_referrer_url origin_url
        geo: city_name continent_code continent_name country_iso_code country_name location name postal_code region_iso_code region_name
          timezone
        group: alias domain id name reference
        hash: cdhash all md5 sha1 sha256 sha384 sha512 ssdeep tlsh
        host: architecture boot.id cpu.usage disk.read.bytes disk.write.bytes domain geo> hostname id ip mac name network.egress.bytes
          network.egress.packets network.ingress.bytes network.ingress.packets os> pid_ns_ino risk> type uptime
        http: request.body.bytes request.body.content request.bytes request.id request.method request.mime_type request.referrer
          response.body.bytes response.body.content response.bytes response.mime_type response.status_code version
        indicator: as> confidence description email.address file> first_seen geo> ip last_seen marking.tlp marking.tlp_version modified_at
          name port provider reference registry> scanner_stats sightings type url> x509>
        interface: alias id name
        log: file.path level logger origin.file.line origin.file.name origin.function syslog syslog.appname syslog.facility.code
          syslog.facility.name syslog.hostname syslog.msgid syslog.priority syslog.procid syslog.severity.code syslog.severity.name
          syslog.structured_data syslog.version
        macho: go_import_hash go_imports go_imports_names_entropy go_imports_names_var_entropy go_stripped import_hash imports
          imports_names_entropy imports_names_var_entropy sections sections.entropy sections.name sections.physical_size
          sections.var_entropy sections.virtual_size symhash
        network: application bytes community_id direction forwarded_ip iana_number inner inner.vlan> name packets protocol transport type
          vlan>
        observer: egress egress.interface> egress.vlan> egress.zone geo> hostname ingress ingress.interface> ingress.vlan> ingress.zone ip
          mac name os> product serial_number type vendor version
        orchestrator: api_version cluster.id cluster.name cluster.url cluster.version namespace organization resource.annotation resource.id
          resource.ip resource.label resource.name resource.parent.type resource.type type
        organization: id name
        os: family full kernel name platform type version
        package: architecture build_version checksum description install_scope installed license name path reference size type version
        pe: architecture company description file_version go_import_hash go_imports go_imports_names_entropy go_imports_names_var_entropy
          go_stripped imphash import_hash imports imports_names_entropy imports_names_var_entropy original_file_name pehash product sections
          sections.entropy sections.name sections.physical_size sections.var_entropy sections.virtual_size
        process: args args_count attested_groups>group attested_user>user code_signature> command_line elf> end entity_id
          entry_leader>process entry_meta.source.ip entry_meta.type env_vars executable exit_code group> group_leader>process hash>
          interactive io io.bytes_skipped io.bytes_skipped.length io.bytes_skipped.offset io.max_bytes_per_process_exceeded io.text
          io.total_bytes_captured io.total_bytes_skipped io.type macho> name parent>process pe> pgid pid previous>process real_group>group
          real_user>user same_as_process saved_group>group saved_user>user session_leader>process start supplemental_groups>group
          thread.capabilities.effective thread.capabilities.permitted thread.id thread.name title tty tty.char_device.major
          tty.char_device.minor tty.columns tty.rows uptime user> vpid working_directory
          responsible>process
        registry: data.bytes data.strings data.type hive key path value
        related: hash hosts ip user
        risk: calculated_level calculated_score calculated_score_norm static_level static_score static_score_norm
        rule: author category description id license name reference ruleset uuid version
        service: address environment ephemeral_id id name node.name node.role node.roles origin>service state target>service type version
        source: address as> bytes domain geo> ip mac nat.ip nat.port packets port registered_domain subdomain top_level_domain user>
        span: id
        threat: enrichments enrichments.indicator enrichments.indicator> enrichments.matched.atomic enrichments.matched.field
          enrichments.matched.id enrichments.matched.index enrichments.matched.occurred enrichments.matched.type feed.dashboard_id
          feed.description feed.name feed.reference framework group> indicator> software.alias software.id software.name software.platforms
          software.reference software.type tactic.id tactic.name tactic.reference technique.id technique.name technique.reference
          technique.subtechnique.id technique.subtechnique.name technique.subtechnique.reference
        tls: cipher client.certificate client.certificate_chain client.hash> client.issuer client.ja3 client.not_after client.not_before
          client.server_name client.subject client.supported_ciphers client.x509> curve established next_protocol resumed server.certificate
          server.certificate_chain server.hash> server.issuer server.ja3s server.not_after server.not_before server.subject server.x509>
          version version_protocol
        trace: id
        transaction: id
        url: domain extension fragment full original password path port query registered_domain scheme subdomain top_level_domain username
        user: changes>user domain effective>user email full_name group> hash id name risk> roles target>user
        user_agent: device.name name original os> version
        vlan: id name
        volume: bus_type default_access device_name device_type dos_name file_system_type mount_name nt_name product_id product_name
          removable serial_number size vendor_id vendor_name writable
        vulnerability: category classification description enumeration id reference report_id scanner.vendor score.base score.environmental
          score.temporal score.version severity
        x509: alternative_names issuer.common_name issuer.country issuer.distinguished_name issuer.locality issuer.organization
          issuer.organizational_unit issuer.state_or_province not_after not_before public_key_algorithm public_key_curve public_key_exponent
          public_key_size serial_number signature_algorithm subject.common_name subject.country subject.distinguished_name subject.locality
          subject.organization subject.organizational_unit subject.state_or_province version_number
        """;

    // Objects whose keys the sender chooses.
    private static readonly string[] Open = ["winlog.", "kubernetes.", "container.labels.", "gen_ai."];

    private static readonly ILookup<string, string[]> Sets = (
        from line in Table.Replace("\n  ", " ", StringComparison.Ordinal).Split('\n')
        let set = line.Split(": ")
        from member in set[1].Split(' ')
        select (Set: set[0], Member: member.Split('>'))).ToLookup(row => row.Set, row => row.Member, StringComparer.Ordinal);

    /// <summary>Returns whether ECS or Beats define a name.</summary>
    public static bool Has(string name) => name.Length <= LengthMax && (IsOpen(name) || Has("", name));

    /// <summary>Returns whether a name begins with that of an object of ECS, such as <c>process.</c>.</summary>
    public static bool HasObject(string name) => name.Split('.', 2) is [var root, _] && Sets[""].Any(member => member[0] == root);

    // kubernetes.io/name=web and kubernetes.default.svc:443 are text that people search for.
    private static bool IsOpen(string name) =>
        Array.Exists(Open, prefix => name.Length > prefix.Length && name.StartsWith(prefix, StringComparison.Ordinal))
        && !name.Contains(':', StringComparison.Ordinal) && name.Split('.', '/') is not ["kubernetes", "io" or "default", ..];

    private static bool Has(string set, string name) => Sets[set].Any(member => member is [var path, var nested]
        ? name.StartsWith(path + ".", StringComparison.Ordinal)
            && Has(nested.Length > 0 ? nested : path.Split('.')[^1], name[(path.Length + 1)..])
        : member[0] == name);
}
