# packaging/build fills in the @names@ and prepares the files in %%{_topdir}/tree.
# The files are shipped as published: stripping would damage ReadyToRun assemblies.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
%global _binary_payload w@compression@.zstdio

Name: @package@
Version: @version@
Release: 1
Summary: @summary@
# Massif itself is under Apache-2.0. The others are those of the bundled runtime and libraries, with the code that they embed.
License: Apache-2.0 AND BSD-2-Clause AND BSD-3-Clause AND ISC AND MIT AND MIT-0 AND OLDAP-2.8 AND PostgreSQL AND Unicode-3.0 AND Zlib AND curl
Packager: @maintainer@
AutoReqProv: no
Requires: libc.so.6(GLIBC_@glibc@)(64bit), libstdc++.so.6()(64bit), libgcc_s.so.1()(64bit), libssl.so.3()(64bit), ca-certificates, tzdata
Requires(pre): coreutils, findutils, grep, sed
Requires(post): /usr/sbin/useradd, /usr/sbin/groupadd
Suggests: curl, gzip, tar
Conflicts: @other@

%description
Massif collects security events, correlates them and forwards them to a SIEM,
even when an attacker controls some of the machines and part of the network.

@contents@

%install
cp -al %{_topdir}/tree/. %{buildroot}

%pre
%include %{_topdir}/hooks.sh
%include %{_topdir}/list.sh
before_unpacking

%post
%include %{_topdir}/hooks.sh
finish create_user

%preun
%include %{_topdir}/hooks.sh
if [ "$1" = 0 ]; then finish before_removal; fi

%postun
%include %{_topdir}/hooks.sh
if [ "$1" = 0 ]; then finish disable_units after_removal; fi

%posttrans
%include %{_topdir}/hooks.sh
finish start_stopped_units

%files
%defattr(-,root,root,-)
/etc/massif
/usr/bin/massif
/usr/libexec/massif
/usr/lib/systemd/system/*
/usr/share/massif
%doc /usr/share/doc/massif
%license /usr/share/licenses/%{name}
/usr/share/man/man1/*
/usr/share/bash-completion/completions/massif
/usr/share/zsh/site-functions/_massif
/usr/share/fish/vendor_completions.d/massif.fish
