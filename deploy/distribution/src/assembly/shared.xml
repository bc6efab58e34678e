<?xml version="1.0" encoding="UTF-8"?>
<!-- What every archive has. Each mode is stated, so that the archive does not depend on the umask of the build. -->
<component xmlns="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0">
  <files>
    <file>
      <source>${project.basedir}/../../synod</source>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>${project.basedir}/help.txt</source>
      <fileMode>0644</fileMode>
    </file>
  </files>
  <fileSets>
    <!-- This empty set makes an entry for bin. Without an entry, tar would give the folder the umask of whoever unpacks it. -->
    <fileSet>
      <directory>src/assembly</directory>
      <outputDirectory>bin</outputDirectory>
      <excludes>
        <exclude>*.xml</exclude>
      </excludes>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/../..</directory>
      <outputDirectory></outputDirectory>
      <includes>
        <include>LICENSE</include>
        <include>docs</include>
        <include>docs/reference</include>
        <include>docs/start</include>
        <include>docs/reference/commands.md</include>
        <include>docs/start/installation.md</include>
      </includes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>src/main/layout</directory>
      <outputDirectory></outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <!-- Each archive adds its own storage engine. The archive of classes is what a command has left in this checkout. -->
    <fileSet>
      <directory>${synod.programs}</directory>
      <outputDirectory></outputDirectory>
      <excludes>
        <exclude>lib/rocksdbjni*</exclude>
        <exclude>lib/cli.jsa*</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</component>
