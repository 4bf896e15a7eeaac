# One image for all roles: docker build -f packaging/Dockerfile -t massif .
# The base image needs glibc, OpenSSL 3, libstdc++, tzdata and useradd, but no .NET.
ARG SDK_IMAGE=mcr.microsoft.com/dotnet/sdk:11.0
ARG BASE_IMAGE=mcr.microsoft.com/dotnet/runtime-deps:11.0

FROM $SDK_IMAGE AS build
WORKDIR /source
COPY . .
RUN packaging/publish /opt/massif

FROM $BASE_IMAGE
COPY --from=build /opt/massif /opt/massif
RUN useradd --system --uid 5514 --user-group --home-dir /nonexistent --shell /usr/sbin/nologin massif \
    && install -d -o massif -g massif -m 750 /domain /var/log/massif \
    && ln -s /opt/massif/massif /usr/bin/massif
USER massif
ENTRYPOINT ["massif"]
CMD ["--help"]
